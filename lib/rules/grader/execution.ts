import type { Quantity } from '../../course/track/limits.ts'
import { getKind } from '../../runtime/kinds/bundle.ts'
import type { ExecutionTraits } from '../../runtime/kinds/kind.ts'
import type { Bundle, BundleResult } from '../../runtime/program/bundle.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import { hasOnlyIntegers, toIntegerPlan } from '../../simulator/trace/integer-values.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from './grader.ts'
import { toIntegerGrader } from './integer-grader.ts'

/** How a program runs, and what follows from that for grading. */
export type Execution = Readonly<
  ExecutionTraits & {
    /** Whether a plan is followed exactly, and always gives the same trace. Shrinking and every other rerun need that. */
    isRepeatable: boolean
    canReach(quantity: Quantity): boolean
    /** Applying either twice changes nothing. */
    adaptGrader(grader: Grader): Grader
    adaptPlan(plan: Plan): Plan
  }
>

/** Maelstrom sends only integers, so nodes that were written for it usually can't parse any other value. */
export const integersOnly = { adaptGrader: toIntegerGrader, adaptPlan: toIntegerPlan }

/** Whether the program can take these requests with their values as they are. */
export function canReceive(bundle: Bundle, contract: Contract, requests: Body[]): boolean {
  return !getKind(bundle).execution.usesStdio || hasOnlyIntegers(contract, requests)
}

/** How the sandbox runs this program. */
export function selectExecution(bundled: BundleResult): Execution {
  const { execution } = getKind(bundled.kind === 'built' ? bundled.bundle : { kind: 'node-api' })
  const { usesStdio, skipsLimitRuns } = execution
  return {
    ...execution,
    isRepeatable: true,
    // Long values aren't integers.
    canReach: (quantity) => !skipsLimitRuns && !(usesStdio && quantity === 'value-size'),
    ...(usesStdio ? integersOnly : { adaptGrader: (grader) => grader, adaptPlan: (plan) => plan }),
  }
}
