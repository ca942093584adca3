import type { Run } from '../../../../lib/rules/checks/run.ts'
import { nodeIds } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Fault, Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

export type TimedBroadcast = [at: number, node: string, value: Value]

/** Runs a program while polling `tree_info` and `check_acks` like the task's scenarios do. */
export function simulateTree(
  main: ProgramMain,
  values: TimedBroadcast[],
  faults: Fault[] = [],
  { until = 5000, size = 7, ...overrides }: Partial<Plan> & { size?: number } = {},
): Run {
  return simulateProgram(main, {
    nodes: nodeIds(size),
    faults,
    until,
    operations: values.map(([at, node, value], index) => broadcast(at, node, value, `c${index + 1}`)),
    polls: [
      { from: 1000, everyMs: until, rounds: [[{ type: 'tree_info' }]] },
      { from: 1103, everyMs: 500, rounds: [[{ type: 'check_acks' }]] },
    ],
    ...overrides,
  })
}
