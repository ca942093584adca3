import { nodeIds } from '../../../lib/grading/scenarios/topologies.ts'
import type { Plan, PlannedOperation, Topology } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { simulateProgram } from '../../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../../support/tree-programs.ts'

export { lineTopology as line } from '../../../lib/grading/scenarios/topologies.ts'
export { broadcast } from '../../support/run.ts'

/** Simulates a flooding broadcast, to give renderer tests a real trace. */
export function floodTrace(
  topology: Topology,
  operations: PlannedOperation[],
  overrides: Partial<Plan> = {},
): Trace {
  const flood = createForwardingProgram(allNeighbors)
  return simulateProgram(flood, { scenario: 'drawing', topology, operations, ...overrides }).trace
}

export function ring(length: number): Topology {
  return Object.fromEntries(
    nodeIds(length).map((id, index) => [
      id,
      [`n${((index + length - 1) % length) + 1}`, `n${((index + 1) % length) + 1}`],
    ]),
  )
}

export function grid(side: number): Topology {
  const adjacent = (index: number) => {
    const [x, y] = [index % side, Math.floor(index / side)]
    return [
      x > 0 && index - 1,
      x < side - 1 && index + 1,
      y > 0 && index - side,
      y < side - 1 && index + side,
    ]
  }
  return Object.fromEntries(
    nodeIds(side * side).map((id, index) => [
      id,
      adjacent(index)
        .filter((neighbor) => neighbor !== false)
        .map((neighbor) => `n${neighbor + 1}`),
    ]),
  )
}
