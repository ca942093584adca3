import { buildTestPlan } from '../../../../lib/extras/maelstrom/workloads/plan.ts'
import { computeTestResults, type TestResults } from '../../../../lib/extras/maelstrom/workloads/results.ts'
import type { TestSettings, WorkloadName } from '../../../../lib/extras/maelstrom/workloads/settings.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { createFullStateProgram } from '../../../support/programs.ts'
import { runPlan } from '../../../support/run.ts'

export function simulateWorkload(
  workload: WorkloadName,
  main: (node: Node) => void,
  overrides: Partial<TestSettings> = {},
  transformPlan = (plan: Plan) => plan,
): Trace {
  const settings: TestSettings = {
    workload,
    nodes: 5,
    clients: 5,
    timeLimitMs: 5000,
    rate: 20,
    topology: 'tree3',
    seed: 3,
    loss: 0,
    duplicate: 0,
    latency: { kind: 'exponential', mean: 20 },
    nemesis: [],
    nemesisIntervalMs: 1000,
    ...overrides,
  }
  return runPlan(main, transformPlan(buildTestPlan(settings))).trace
}

export function runWorkload(...args: Parameters<typeof simulateWorkload>): TestResults {
  return computeTestResults(simulateWorkload(...args))
}

export const gossip = createFullStateProgram(200)
