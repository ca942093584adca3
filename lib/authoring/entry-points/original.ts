// `#original`, an entry point for tasks that are based on a Maelstrom workload but have more rules.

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
} from '../../rules/original-exercise/differences.ts'
export type { OriginalExercise } from '../../rules/original-exercise/exercise.ts'
