import { capitalize } from '../../common/format.ts'
import type { Body, Json, Value } from '../../simulator/protocol/message.ts'
import type { Operation, SentMessage } from '../../simulator/trace/trace-index.ts'
import type { Run } from './run.ts'
import { sortSteps } from './step-order.ts'
import { type Step, step } from './steps.ts'

/** The result of one check on one run. */
export type Finding =
  | { kind: 'holds' }
  /** The run never reached the situation that the check tests. `skipReason` is shown to the learner. */
  | { kind: 'skipped'; skipReason: string }
  | Violation

export type Violation = {
  kind: 'fails'
  /** A stable kebab-case code for this way of failing, such as "message-storm". */
  reason: string
  /** What went wrong and what was expected. For display only. */
  message: string
  /** When the run first broke the rule, in simulated ms. */
  at: number
  /** The value that the failure is about. For a store, the ID of the entry (see `ReplicaRecord`). */
  value?: Value | undefined
  /** For a store, the key that the failure is about. If the run didn't observe it, grading repeats the run and does. */
  key?: string | undefined
  /** The nodes that are wrong about `value` or, without one, at fault. */
  nodes?: string[] | undefined
  /** For a store whose timestamps don't decide: the entries that may win. Every replica must pick the same one. */
  winners?: Value[] | undefined
  /** Set if replicas disagree, and the task's model allows either state. The explanation then marks neither as wrong. */
  isUndecided?: boolean | undefined
  /** The wrong field, if the check rejects a reply that has several. `failRequest` quotes it in full. */
  replyField?: string | undefined
  /** The required result or limit, and the observed one. A report has them only for a traffic rule, if both are numbers. */
  expected?: Json | Body | undefined
  actual?: Json | Body | undefined
  /** What led to the failure, in time order. */
  steps: Step[]
  /**
   * The very messages that `message` counts, and its word for one of them. A tally is drawn from these, and needs them.
   * `sizeOf` is in bytes, and defaults to the size of the body.
   */
  counted?: { noun: string; messages: SentMessage[]; sizeOf?: (message: SentMessage) => number } | undefined
  /** Replaces the check's picture, if that one doesn't suit this way of failing. */
  picture?: PictureKind | undefined
  /** A clearer instance of the same failure, for the report. The shrinker and the mistake detectors ignore it. */
  shownAs?: Violation | undefined
  /** Set if the run's later checks would mislead, as after a malformed reply. It says why, as for `skip`. */
  skipsLaterChecks?: string | undefined
  /** Set if they would mislead only from `at` on, so that an earlier violation still counts. */
  keepsEarlierViolations?: true
}

/**
 * How a failure is drawn: as a `sequence` of events, the `spread` of a late value over time, a `tally` of the counted
 * messages or of their `bytes`, a tally of one node's choice of `peers`, or the overlay `tree`.
 */
export const pictureKinds = ['sequence', 'spread', 'tally', 'bytes', 'peers', 'tree'] as const

export type PictureKind = (typeof pictureKinds)[number]

export const holds: Finding = { kind: 'holds' }

/**
 * What a check requires of a run. It's usually a generator that yields each violation, and yields nothing if the run
 * passes. Only the first violation is computed. Falsy values are ignored.
 */
export type Rule = (run: Run) => Finding | undefined | Iterable<Finding | false | undefined>

/** Returns the rule's first violation, or else its first skip. */
export function applyRule(rule: Rule, run: Run): Finding {
  const result = rule(run) ?? holds
  if ('kind' in result) return result
  let outcome = holds
  for (const finding of result) {
    if (finding && finding.kind === 'fails') return finding
    if (finding && outcome.kind === 'holds') outcome = finding
  }
  return outcome
}

/** For a run that never reached the situation that the check tests. `why` is a clause, without a period. */
export function skip(why: string): Finding {
  return { kind: 'skipped', skipReason: `${capitalize(why)}.` }
}

/** The violation that happened first, for a rule that doesn't find them in time order. */
export function earliest(violations: Iterable<Violation>): Violation | undefined {
  return [...violations].sort((a, b) => a.at - b.at)[0]
}

type ViolationInput = Omit<Violation, 'kind' | 'at' | 'steps'> & {
  /** Defaults to the time of the last step. */
  at?: number | undefined
  /** Falsy entries are dropped. The others are sorted; see `sortSteps`. */
  steps: (Step | false | undefined)[]
}

/** Creates a failed finding. At least one step must point at an event, or at the node that should have acted. */
export function fail(input: ViolationInput): Violation {
  const steps = sortSteps(input.steps.flatMap((step) => step || []))
  return { ...input, kind: 'fails', at: input.at ?? steps.at(-1)?.at ?? 0, steps }
}

/** A failure caused by a wrong reply. Adds the request and the reply to any given steps. */
export function failRequest(
  operation: Operation,
  failure: Omit<ViolationInput, 'steps'> & Partial<Pick<ViolationInput, 'steps'>>,
): Violation {
  const steps = [
    ...(failure.steps ?? []),
    step.requested(operation),
    step.replied(operation, undefined, failure.replyField),
  ]
  return fail({ at: operation.invokedAt, ...failure, steps })
}
