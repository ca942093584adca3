// `#challenges`, an entry point for tasks that are based on a Maelstrom workload but have more rules.

export type { Challenge } from '../challenges/challenge.ts'
export {
  broadcastDifferences,
  createDifference,
  extraRequests,
  nodeNumbering,
  oneWayAcks,
  periodicGossip,
} from '../challenges/differences.ts'
