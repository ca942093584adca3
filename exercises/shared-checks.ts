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
  name: 'Replies to every request',
  scenarios,
  evaluate: (run) => checkReplies(run, schemas),
})

export const singleNodeValuesCheck = (script: ScriptStep[]): Check => ({
  id: 'one-node',
  name: 'Stores values of every type',
  scenarios: ['one-node'],
  needsStrings: 'for-types',
  ...createScriptEvaluator(script),
})

export const scriptCheck = (script: ScriptStep[]): Check => ({
  id: 'talk',
  name: 'Works correctly on a single node',
  scenarios: ['talk'],
  ...createScriptEvaluator(script),
})

export const availabilityCheck = (scenarios: string[], schemas: ReplySchemas, withinMs: number): Check => ({
  id: 'available',
  name: 'Stays available during a partition',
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
  name: 'No duplicate or phantom values',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkNoPhantoms(run, workload),
})

export const validReadsCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'reads',
  name: 'Accurate, side-effect-free reads',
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
  name: 'Traffic stops when idle',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: (run) => checkQuiescence(run, quietAfterMs),
})

export const neighborsOnlyCheck = (scenarios: string[]): Check => ({
  id: 'edges',
  name: 'Sends only to neighbors',
  scenarios,
  acceptsPartialRuns: true,
  evaluate: checkNeighborsOnly,
})

export const noPhantomElementsCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  ...noPhantomValuesCheck(scenarios, workload),
  name: 'No duplicate or phantom elements',
})

export const mergeLawsCheck = (scenarios: string[], laws: MergeLawsSpec): Check => ({
  id: 'laws',
  name: 'Merges are order-independent',
  scenarios,
  evaluate: (run) => checkMergeLaws(run, laws),
})

export const ackedWritesVisibleCheck = (scenarios: string[], workload: SetWorkload): Check => ({
  id: 'taken-in',
  name: 'Acknowledged writes are visible',
  scenarios,
  evaluate: (run) => checkAckedWritesVisible(run, workload),
})

/** A script's requests depend on each other, so its run can't be shrunk. */
function createScriptEvaluator(script: ScriptStep[]): Pick<Check, 'shrinkable' | 'evaluate'> {
  return { shrinkable: false, evaluate: (run) => checkScript(run, script) }
}
