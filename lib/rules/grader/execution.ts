import type { Quantity } from '../../course/track/limits.ts'
import { isGoProgram } from '../../runtime/program/go-code.ts'
import { isStdioProgram } from '../../runtime/program/script.ts'
import type { Bundle, BundleResult } from '../../runtime/program/source-location.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import { hasOnlyIntegers, toIntegerPlan } from '../../simulator/trace/integer-values.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from './grader.ts'
import { toIntegerGrader } from './integer-grader.ts'

/** How a program runs, and what follows from that for grading. */
export type Execution = Readonly<{
  /** Whether the program is a Maelstrom node, which uses stdin and stdout instead of the node API. */
  usesStdio: boolean
  /** Whether a plan is followed exactly, and always gives the same trace. Shrinking and every other rerun need that. */
  isRepeatable: boolean
  /** Roughly how many times longer than usual the simulator takes for each event. */
  slowdown: number
  /** Set if a storm would take minutes to reach a plan's caps. */
  stopsRunawaysEarly?: true
  /** Set if a generated scenario gets only one run of each shape. */
  skipsRepeatedShapes?: true
  /** Limit runs take too long in Go, and long values aren't integers. */
  canReach(quantity: Quantity): boolean
  /** Applying either twice changes nothing. */
  adaptGrader(grader: Grader): Grader
  adaptPlan(plan: Plan): Plan
}>

/** Maelstrom sends only integers, so nodes that were written for it usually can't parse any other value. */
export const integersOnly = { adaptGrader: toIntegerGrader, adaptPlan: toIntegerPlan }

/** Whether the program can take these requests with their values as they are. */
export function canReceive(bundle: Bundle, contract: Contract, requests: Body[]): boolean {
  return !selectExecution({ kind: 'built', bundle }).usesStdio || hasOnlyIntegers(contract, requests)
}

/** How the sandbox runs this program. */
export function selectExecution(bundled: BundleResult): Execution {
  const code = bundled.kind === 'built' ? bundled.bundle.code : ''
  if (isGoProgram(code))
    return {
      usesStdio: true,
      isRepeatable: true,
      slowdown: 50,
      stopsRunawaysEarly: true,
      skipsRepeatedShapes: true,
      canReach: () => false,
      ...integersOnly,
    }
  if (isStdioProgram(code))
    return {
      usesStdio: true,
      isRepeatable: true,
      slowdown: 2,
      canReach: (quantity) => quantity !== 'value-size',
      ...integersOnly,
    }
  return {
    usesStdio: false,
    isRepeatable: true,
    slowdown: 1,
    canReach: () => true,
    adaptGrader: (grader) => grader,
    adaptPlan: (plan) => plan,
  }
}
