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

// Checks that several tasks share, so that each has the same ID and name in every task.

export const repliesCheck = (scenarios: string[], schemas: ReplySchemas): Check => ({
  id: 'answers',
  name: 'Every request gets its answer',
  scenarios,
  evaluate: (run) => checkReplies(run, schemas),
})

export const singleNodeValuesCheck = (script: ScriptStep[]): Check => ({
  id: 'one-node',
  name: 'One node keeps every kind of value',
  scenarios: ['one-node'],
  ...createScriptEvaluator(script),
})

export const scriptCheck = (script: ScriptStep[]): Check => ({
  id: 'talk',
  name: 'One node alone answers as it should',
  scenarios: ['talk'],
  ...createScriptEvaluator(script),
})

export const availabilityCheck = (scenarios: string[], schemas: ReplySchemas, withinMs: number): Check => ({
  id: 'available',
  name: 'Who is cut off goes on answering',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkAvailability(run, schemas, withinMs),
})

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

/** Also requires a node's reads to include a value as soon as the node acknowledges it. */
export const readYourWritesCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  ...validReadsCheck(scenarios, workload),
  evaluate(run) {
    const finding = checkReads(run, workload)
    return finding.kind === 'fails' ? finding : checkReadYourWrites(run, workload)
  },
})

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

/** A script's requests depend on each other, so its run can't be shrunk. */
function createScriptEvaluator(script: ScriptStep[]): Pick<Check, 'shrinkable' | 'evaluate'> {
  return { shrinkable: false, evaluate: (run) => checkScript(run, script) }
}
