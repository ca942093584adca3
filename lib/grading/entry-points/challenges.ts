// `#challenges`, an entry point for tasks that are based on a Maelstrom workload but have more rules.

export type { Challenge } from '../challenges/challenge.ts'
export {
  broadcastDifferences,
  createDifference,
  extraRequests,
  localReads,
  nodeNumbering,
  noServices,
  oneWayAcks,
  periodicGossip,
  renamedReadField,
  replyDeadline,
} from '../challenges/differences.ts'
