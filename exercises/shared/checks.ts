import {
  applyRule,
  type CheckOptions,
  check,
  checkReplies,
  checkScript,
  format,
  type Rule,
  subjects,
} from '#checks'
import { checkNeighborsOnly, checkQuiescence } from '#gossip'
import type { ReplySchemas, ScriptedRequest } from '#scenarios'
import {
  checkAckedWritesVisible,
  checkNoLostValues,
  checkNoPhantoms,
  checkReads,
  checkReadYourWrites,
  type SetWorkload,
} from '#sets'

// Checks that several tasks share, so that each has the same ID and name in every task.

/**
 * One part of "Follows the protocol", which every task has. See protocol.md for what it may cover. Unless `modes` is
 * given, it also judges runs that were stopped early, so its rule must not wait for anything to happen.
 */
export const protocolCheck = (sentence: string, rule: Rule, options?: CheckOptions) => ({
  ...check('protocol', 'Follows the protocol', rule, {
    judges: subjects.everyRun,
    modes: ['partial-runs'],
    ...options,
  }),
  rule: sentence,
})

/** Skips the run's later checks if this rule fails, because they couldn't interpret the run. */
export const prerequisite =
  (rule: Rule): Rule =>
  (run) => {
    const finding = applyRule(rule, run)
    return finding.kind === 'fails'
      ? { ...finding, skipsLaterChecks: 'it depends on a check that failed' }
      : finding
  }

/** Like `prerequisite`, for a rule whose violation misleads the later checks only once it has happened. */
export const withoutConsequences =
  (rule: Rule): Rule =>
  (run) => {
    const finding = applyRule(prerequisite(rule), run)
    return finding.kind === 'fails' ? { ...finding, keepsEarlierViolations: true } : finding
  }

/** Skips the run's later checks if this rule fails and the workbench couldn't read a node's state. */
export const readValidator =
  (rule: Rule): Rule =>
  (run) => {
    const finding = applyRule(rule, run)
    if (finding.kind !== 'fails' || run.events('unreadable').length === 0) return finding
    return { skipsLaterChecks: "a node's state couldn't be read", ...finding }
  }

/** Requires the documented fields, but checks neither their values nor their types. */
export const repliesAsDocumented = (schemas: ReplySchemas, options?: CheckOptions) =>
  protocolCheck(
    'Reply to every client request within 5 s, with the documented type and fields.',
    (run) => checkReplies(run, schemas),
    options,
  )

export const keepsNumbersAndStringsApart = (script: ScriptedRequest[]) =>
  protocolCheck(
    'A value is any JSON number or string, and 1 and "1" are different values.',
    (run) => checkScript(run, script),
    { only: ['one-node'], modes: ['no-shrink', 'string-values'] },
  )

const readsRule =
  'A node keeps the values that it stores. A read returns them all at once, from memory, without changing any state.'

export const readsAtOnceWithoutSideEffects = (workload: SetWorkload, options?: CheckOptions) =>
  protocolCheck(
    readsRule,
    readValidator((run) => checkReads(run, workload)),
    options,
  )

/** Also requires a node's reads to include a value as soon as the node acknowledges it. */
export const readsOwnWritesAtOnce = (workload: SetWorkload, options?: CheckOptions) =>
  protocolCheck(
    readsRule,
    readValidator((run) => [checkReads(run, workload), checkReadYourWrites(run, workload)]),
    options,
  )

export const readsOwnAckedWrites = (workload: SetWorkload, options?: CheckOptions) =>
  protocolCheck(
    "A node's reads include every write that the node has acknowledged.",
    (run) => checkAckedWritesVisible(run, workload),
    options,
  )

export const readsOnlyWrittenValues = (workload: SetWorkload, options?: CheckOptions) =>
  protocolCheck(
    'A read returns each value once, and only values that a client wrote and that reached the node in messages.',
    (run) => checkNoPhantoms(run, workload),
    options,
  )

export const everyValueReachesEveryNode = (workload: SetWorkload, options?: CheckOptions) =>
  check('no-lost-values', 'Every value reaches every node', (run) => checkNoLostValues(run, workload), {
    judges: subjects.writesToSpread(workload.writeType),
    ...options,
    expects: { convergesByEnd: true },
  })

export const trafficStopsAfterLastRequest = ({ withinMs }: { withinMs: number }) =>
  check(
    'quiescence',
    `Traffic stops within ${format.time(withinMs)} of the last request`,
    (run) => checkQuiescence(run, withinMs),
    { judges: subjects.messages, modes: ['traffic', 'partial-runs'] },
  )

export const sendsOnlyToNeighbors = (options?: CheckOptions) =>
  check('neighbors-only', 'Sends only to neighbors', checkNeighborsOnly, {
    judges: subjects.messages,
    ...options,
    modes: ['traffic', 'partial-runs'],
  })
