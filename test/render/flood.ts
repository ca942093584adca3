import type { Plan, PlannedOperation, Topology } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { simulateProgram } from '../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../support/tree-programs.ts'

export {
  gridTopology as grid,
  lineTopology as line,
  ringTopology as ring,
} from '../../lib/rules/scenarios/topologies.ts'
export { broadcast } from '../support/run.ts'

/** Simulates a flooding broadcast, to give renderer tests a real trace. */
export function floodTrace(
  topology: Topology,
  operations: PlannedOperation[],
  overrides: Partial<Plan> = {},
): Trace {
  const flood = createForwardingProgram(allNeighbors)
  return simulateProgram(flood, { scenario: 'drawing', topology, operations, ...overrides }).trace
}
