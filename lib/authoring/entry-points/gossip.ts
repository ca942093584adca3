// `#gossip`, an entry point for tasks that judge how nodes communicate: forwards, rounds, trees and membership lists.

export { distancesFrom, Forest, findCenters } from '../../rules/checks/graph.ts'
export {
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
  parseMembershipEntry,
} from '../../rules/checks/membership.ts'
export { checkNoEchoes } from '../../rules/checks/network/echoes.ts'
export { checkNeighborsOnly, countEdges } from '../../rules/checks/network/edges.ts'
export { describeMessageTypes } from '../../rules/checks/network/message-types.ts'
export { findPromptedSends } from '../../rules/checks/network/prompted-sends.ts'
export { checkQuiescence, describeBusiestLink } from '../../rules/checks/network/quiescence.ts'
export {
  checkBalancedTree,
  checkDiameter,
  checkMaxDegree,
  checkSpanningTree,
} from '../../rules/checks/overlay/overlay.ts'
export { getReportedNeighbors } from '../../rules/checks/overlay/tree-info.ts'
export { describeTreePath, findTreePath, findTreeStop } from '../../rules/checks/overlay/tree-path.ts'
export { isCatchingUp } from '../../rules/checks/rounds/catch-up.ts'
export { findIdleIntervals } from '../../rules/checks/rounds/idle-intervals.ts'
export { describePace, findPace, findRoute } from '../../rules/checks/rounds/pace.ts'
export { checkRandomPeers } from '../../rules/checks/rounds/random-peers.ts'
export { findGossipRounds, type GossipRound } from '../../rules/checks/rounds/rounds.ts'
export {
  type FirstArrival,
  findFirstArrivals,
  getPropagationPath,
  treeMessageType,
} from '../../rules/checks/values/first-arrivals.ts'
export { findValueForwards } from '../../rules/checks/values/forwarded-values.ts'
