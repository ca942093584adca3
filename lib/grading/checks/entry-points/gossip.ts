// `#gossip`, an entry point for tasks that judge how nodes communicate: forwards, rounds, trees and membership lists.

export {
  getMemberHistory,
  type MembershipEntry,
  membershipEntryAt,
  parseMembershipEntry,
} from '../membership.ts'
export { checkNoEchoes } from '../network/echoes.ts'
export { checkNeighborsOnly, countEdges } from '../network/edges.ts'
export { distancesFrom, Forest, findCenters } from '../network/graph.ts'
export { describeMessageTypes } from '../network/message-types.ts'
export { checkQuiescence, describeBusiestLink } from '../network/quiescence.ts'
export {
  checkBalancedTree,
  checkDiameter,
  checkMaxDegree,
  checkSpanningTree,
  maxTreeDiameter,
} from '../overlay/overlay.ts'
export { getReportedNeighbors } from '../overlay/tree-info.ts'
export { findIdleIntervals } from '../rounds/idle-intervals.ts'
export { findGossipRounds, type GossipRound } from '../rounds/rounds.ts'
export {
  type FirstArrival,
  findFirstArrivals,
  getPropagationPath,
  treeMessageType,
} from '../values/first-arrivals.ts'
export { findValueForwards } from '../values/forwarded-values.ts'
