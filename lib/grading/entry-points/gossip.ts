// `#gossip`, an entry point for tasks that judge how nodes communicate: forwards, rounds, trees and membership lists.

export {
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
  parseMembershipEntry,
} from '../checks/membership.ts'
export { checkNoEchoes } from '../checks/network/echoes.ts'
export { checkNeighborsOnly, countEdges } from '../checks/network/edges.ts'
export { distancesFrom, Forest, findCenters } from '../checks/network/graph.ts'
export { describeMessageTypes } from '../checks/network/message-types.ts'
export { checkQuiescence, describeBusiestLink } from '../checks/network/quiescence.ts'
export {
  checkBalancedTree,
  checkDiameter,
  checkMaxDegree,
  checkSpanningTree,
} from '../checks/overlay/overlay.ts'
export { getReportedNeighbors } from '../checks/overlay/tree-info.ts'
export { findIdleIntervals } from '../checks/rounds/idle-intervals.ts'
export { checkRandomPeers } from '../checks/rounds/random-peers.ts'
export { findGossipRounds, type GossipRound } from '../checks/rounds/rounds.ts'
export {
  type FirstArrival,
  findFirstArrivals,
  getPropagationPath,
  treeMessageType,
} from '../checks/values/first-arrivals.ts'
export { findValueForwards } from '../checks/values/forwarded-values.ts'
