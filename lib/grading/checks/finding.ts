import type { Body, Json, Value } from '../../simulator/protocol/message.ts'
import type { Step } from './steps.ts'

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
  /** The required result or limit, and the observed one, for checks that compare the two. */
  expected?: Json | Body | undefined
  actual?: Json | Body | undefined
  /** What led to the failure, in time order. */
  steps: Step[]
  /** A reply has the wrong shape, so the later checks, which read its contents, are skipped. */
  isMalformed?: boolean | undefined
}

export const holds: Finding = { kind: 'holds' }

type ViolationInput = Omit<Violation, 'kind' | 'at' | 'steps'> & {
  /** Defaults to the time of the last step. */
  at?: number | undefined
  /** Falsy entries are dropped. Steps with equal times keep their order. */
  steps: (Step | false | undefined)[]
}

/** Creates a failed finding. At least one step must point at an event, or at the node that should have acted. */
export function fail(input: ViolationInput): Violation {
  const steps = input.steps.flatMap((step) => step || []).sort((a, b) => a.at - b.at)
  return { ...input, kind: 'fails', at: input.at ?? steps.at(-1)?.at ?? 0, steps }
}
