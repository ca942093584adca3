import {
  type Check,
  checkAckedWritesVisible,
  checkAvailability,
  checkMergeLaws,
  checkNeighborsOnly,
  checkNoLostValues,
  checkNoPhantoms,
  checkQuiescence,
  checkReads,
  checkReadYourWrites,
  checkReplies,
  checkScript,
  type MergeLawsSpec,
  type ReplySchemas,
  type ScriptStep,
  type SetWorkload,
} from '#checks'

// The checks that several tasks share: a learner meets each under one id and one name.

// Requests and their answers.

export const repliesCheck = (scenarios: string[], answers: ReplySchemas): Check => ({
  id: 'answers',
  name: 'Every request gets its answer',
  scenarios,
  evaluate: (run) => checkReplies(run, answers),
})

/** In the scenario "one-node". */
export const singleNodeValuesCheck = (script: ScriptStep[]): Check => ({
  id: 'one-node',
  name: 'One node keeps every kind of value',
  scenarios: ['one-node'],
  ...againstScript(script),
})

/** In the scenario "talk". */
export const singleNodeScriptCheck = (script: ScriptStep[]): Check => ({
  id: 'talk',
  name: 'One node alone answers as it should',
  scenarios: ['talk'],
  ...againstScript(script),
})

/** In the scenario "talk", too. */
export const scriptCheck = (script: ScriptStep[]): Check => ({
  id: 'talk',
  name: 'One node alone answers as it should',
  scenarios: ['talk'],
  ...againstScript(script),
})

export const availabilityCheck = (scenarios: string[], answers: ReplySchemas, withinMs: number): Check => ({
  id: 'available',
  name: 'Who is cut off goes on answering',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkAvailability(run, answers, withinMs),
})

// Values that clients bring, and what nodes show of them.

export const noLostValuesCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'nothing-lost',
  name: 'Every value reaches every node',
  scenarios,
  evaluate: (run) => checkNoLostValues(run, workload),
})

export const noPhantomValuesCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'no-phantoms',
  name: 'No value is shown twice or made up',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkNoPhantoms(run, workload),
})

export const validReadsCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'reads',
  name: 'Reads are true and change nothing',
  validatesReads: true,
  scenarios,
  evaluate: (run) => checkReads(run, workload),
})

/** Where a node, besides, has to show a value from the moment it acknowledges it. */
export const readYourWritesCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  ...validReadsCheck(scenarios, workload),
  evaluate(run) {
    const shown = checkReads(run, workload)
    return shown.kind === 'fails' ? shown : checkReadYourWrites(run, workload)
  },
})

// What goes between nodes.

export const quiescenceCheck = (scenarios: string[], quietAfterMs: number): Check => ({
  id: 'silence',
  name: 'The network falls silent',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkQuiescence(run, quietAfterMs),
})

export const neighborsOnlyCheck = (scenarios: string[]): Check => ({
  id: 'edges',
  name: 'Nodes talk only to their neighbours',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: checkNeighborsOnly,
})

// Replicas of a set.

export const noPhantomElementsCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'no-phantoms',
  name: 'No element is doubled or made up',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkNoPhantoms(run, workload),
})

export const mergeLawsCheck = (scenarios: string[], laws: MergeLawsSpec): Check => ({
  id: 'laws',
  name: 'Merging in any order gives the same',
  scenarios,
  evaluate: (run) => checkMergeLaws(run, laws),
})

export const ackedWritesVisibleCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'taken-in',
  name: 'What was acknowledged is shown',
  scenarios,
  evaluate: (run) => checkAckedWritesVisible(run, workload),
})

/** Such a run is read line by line, so it is shown whole. */
function againstScript(script: ScriptStep[]): Pick<Check, 'shrinkable' | 'evaluate'> {
  return { shrinkable: false, evaluate: (run) => checkScript(run, script) }
}
