import type { Quantity } from '../../course/track/limits.ts'
import { isGoProgram } from '../../runtime/program/go-code.ts'
import { isStdioProgram } from '../../runtime/program/script.ts'
import type { BundleResult } from '../../runtime/program/source-location.ts'
import { toIntegerPlan } from '../../simulator/trace/integer-values.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from './grader.ts'
import { toIntegerGrader } from './integer-grader.ts'

/** How a program runs, and what follows from that for grading. */
export type Execution = Readonly<{
  /** `simulated` uses the node API. `stdio` is a Maelstrom node in the simulator, and `real-time` one in its own processes. */
  kind: 'simulated' | 'stdio' | 'real-time'
  /** Roughly how many times longer than usual the simulator takes for each event. */
  slowdown: number
  /** Set if a storm would take minutes to reach a plan's caps. */
  stopsRunawaysEarly?: true
  /** Set if a generated scenario gets only one run of each shape. */
  skipsRepeatedShapes?: true
  /** Limit runs take too long in real time and in Go, and long values aren't integers. */
  canReach(quantity: Quantity): boolean
  /** Applying either twice changes nothing. */
  adaptGrader<Adapted extends Grader>(grader: Adapted): Adapted
  adaptPlan(plan: Plan): Plan
}>

/** Maelstrom sends only integers, so nodes that were written for it usually can't parse any other value. */
const integersOnly = { adaptGrader: toIntegerGrader, adaptPlan: toIntegerPlan }

/** `commandLine` is set if the program runs as real processes. */
export function selectExecution(bundled: BundleResult, commandLine?: string[]): Execution {
  if (commandLine !== undefined)
    return {
      kind: 'real-time',
      slowdown: 1,
      canReach: () => false,
      ...integersOnly,
    }
  const code = bundled.kind === 'built' ? bundled.bundle.code : ''
  if (isGoProgram(code))
    return {
      kind: 'stdio',
      slowdown: 50,
      stopsRunawaysEarly: true,
      skipsRepeatedShapes: true,
      canReach: () => false,
      ...integersOnly,
    }
  if (isStdioProgram(code))
    return {
      kind: 'stdio',
      slowdown: 2,
      canReach: (quantity) => quantity !== 'value-size',
      ...integersOnly,
    }
  return {
    kind: 'simulated',
    slowdown: 1,
    canReach: () => true,
    adaptGrader: (grader) => grader,
    adaptPlan: (plan) => plan,
  }
}
