// `#original`, an entry point for tasks that are based on a Maelstrom workload but have more rules.

export type { OriginalChallenge } from '../original/challenge.ts'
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
} from '../original/differences.ts'
