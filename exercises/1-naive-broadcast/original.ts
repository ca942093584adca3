import {
  broadcastDifferences,
  createDifference,
  noServices,
  type OriginalExercise,
  oneWayAcks,
  periodicGossip,
} from '#original'

/** Why a node that was written for Maelstrom may fail task 1.1, 1.2 or 1.4. */
export const original: OriginalExercise = {
  name: "Fly.io's exercise 3b",
  test: { workload: 'broadcast', nodeCount: 5, timeLimit: 20, rate: 10 },
  requests: ['topology', 'broadcast', 'read'],
  differences: [
    noServices,
    ...broadcastDifferences,
    periodicGossip,
    createDifference(
      'neighbors-only',
      ['not-a-neighbor'],
      'The exercise lets a node ignore the topology. This task allows messages only between neighbors.',
    ),
    oneWayAcks,
    createDifference(
      'message-budget',
      ['too-many-forwards', 'forwards-without-values', 'echo'],
      'The exercise has no message budget. This task limits the forwards per value.',
    ),
    createDifference(
      'batch-format',
      ['value-outside-batch'],
      'The exercise lets nodes exchange any messages. This task allows values only in a "batch".',
    ),
  ],
}
