import {
  applyRule,
  type CheckOptions,
  check,
  checkAvailability,
  checkReplies,
  checkScript,
  format,
  type Rule,
  star,
} from '#checks'
import { checkNeighborsOnly, checkQuiescence } from '#gossip'
import type { ReplySchemas, ScriptStep } from '#scenarios'
import {
  checkAckedWritesVisible,
  checkMergeLaws,
  checkNoLostValues,
  checkNoPhantoms,
  checkReads,
  checkReadYourWrites,
  type MergeLawsSpec,
  type SetWorkload,
} from '#sets'

// Checks that several tasks share, so that each has the same ID and name in every task.

/** One part of "Follows the protocol", which every task has. See protocol.md for what it may cover. */
export const protocolCheck = (rule: Rule, options?: CheckOptions) =>
  check('protocol', 'Follows the protocol', rule, options)

/** Skips the run's later checks if this rule fails, because their findings would only be its consequences. */
export const prerequisite =
  (rule: Rule): Rule =>
  (run) => {
    const finding = applyRule(rule, run)
    return finding.kind === 'fails'
      ? { ...finding, skipsLaterChecks: 'it depends on a check that failed' }
      : finding
  }

/** Skips the run's later checks if this rule fails and the workbench couldn't read a node's state. */
export const readValidator =
  (rule: Rule): Rule =>
  (run) => {
    const finding = applyRule(rule, run)
    if (finding.kind !== 'fails' || run.events('unreadable').length === 0) return finding
    return { skipsLaterChecks: "a node's state couldn't be read", ...finding }
  }

export const repliesCheck = (schemas: ReplySchemas, options?: CheckOptions) => ({
  ...protocolCheck((run) => checkReplies(run, schemas), options),
  rule: 'Reply to every client request within 5 s, with the documented type and fields.',
})

export const valueTypesCheck = (script: ScriptStep[]) => ({
  ...protocolCheck((run) => checkScript(run, script), {
    only: ['one-node'],
    modes: ['no-shrink', 'string-values'],
  }),
  rule: 'A value is any JSON number or string, and 1 and "1" are different values.',
})

export const validReadsCheck = (workload: SetWorkload, options?: CheckOptions) => ({
  ...protocolCheck(
    readValidator((run) => checkReads(run, workload)),
    options,
  ),
  rule: "A read returns all of the node's values at once, from memory, without changing any state.",
})

/** Also requires a node's reads to include a value as soon as the node acknowledges it. */
export const readYourWritesCheck = (workload: SetWorkload, options?: CheckOptions) => ({
  ...validReadsCheck(workload),
  ...protocolCheck(
    readValidator((run) => [checkReads(run, workload), checkReadYourWrites(run, workload)]),
    options,
  ),
})

export const ackedWritesVisibleCheck = (workload: SetWorkload, options?: CheckOptions) => ({
  ...protocolCheck((run) => checkAckedWritesVisible(run, workload), options),
  rule: "A node's reads include every write that the node has acknowledged.",
})

export const noPhantomValuesCheck = (workload: SetWorkload, options?: CheckOptions) => ({
  ...protocolCheck((run) => checkNoPhantoms(run, workload), { ...options, modes: ['partial-runs'] }),
  rule: 'A read returns each value once, and only values that a client wrote and that reached the node in messages.',
})

export const availabilityCheck = (schemas: ReplySchemas, withinMs: number, options?: CheckOptions) =>
  check(
    'available',
    `Replies within ${format.time(withinMs)}, even during a partition`,
    (run) => checkAvailability(run, schemas, withinMs),
    { ...options, modes: ['partial-runs'] },
  )

export const noLostValuesCheck = (workload: SetWorkload, options?: CheckOptions) =>
  check(
    'no-lost-values',
    'Every value reaches every node',
    (run) => checkNoLostValues(run, workload),
    options,
  )

export const quiescenceCheck = (quietAfterMs: number, options?: CheckOptions) =>
  check(
    'quiescence',
    `Traffic stops within ${format.time(quietAfterMs)} of the last request`,
    (run) => checkQuiescence(run, quietAfterMs),
    { ...options, modes: ['partial-runs'] },
  )

export const neighborsOnlyCheck = (options?: CheckOptions) =>
  check('neighbors-only', 'Sends only to neighbors', checkNeighborsOnly, {
    ...options,
    modes: ['partial-runs'],
  })

export const mergeLawsCheck = (laws: MergeLawsSpec, options: CheckOptions) =>
  check(
    'merge-laws',
    'Merging is commutative, associative and idempotent',
    (run) => checkMergeLaws(run, laws),
    options,
  )

/** This ID makes the workbench search the grader's `schedules`, so the star has no rule or scenarios. */
export const everyScheduleStar = star(
  'schedules',
  'Passes in every order of events with 2 nodes, 2 requests and 1 fault',
  () => [],
  {
    only: [],
  },
)
