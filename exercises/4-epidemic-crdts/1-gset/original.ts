import {
  createDifference,
  extraRequests,
  localReads,
  nodeNumbering,
  noServices,
  type OriginalExercise,
  renamedReadField,
  replyDeadline,
} from '#original'

/** Why a node that was written for Maelstrom may fail this task. */
export const original: OriginalExercise = {
  name: "Maelstrom's g-set workload",
  test: { workload: 'g-set', timeLimit: 20, rate: 10, nemesis: 'partition' },
  requests: ['add', 'read'],
  readField: { original: 'value', task: 'elements' },
  differences: [noServices, nodeNumbering, extraRequests, localReads, renamedReadField, replyDeadline],
  differencesAfterTest: [
    createDifference(
      'convergence-deadline',
      ['value-late', 'value-missing'],
      'Maelstrom waits 10 s before its final reads. This task allows 5 s, even if the network loses messages.',
    ),
    createDifference(
      'repeated-values',
      ['duplicate-value', 'duplicate-item'],
      'Maelstrom never delivers an element or a message twice. This task does, and "read" must list each element once.',
    ),
  ],
  extraScenarios: ['permutations', 'merge-laws'],
}
