import { getRunSize } from '../../lib/grading/evaluate/evaluate.ts'
import { checkQuiescence } from '../../lib/rules/checks/network/quiescence.ts'
import { Run } from '../../lib/rules/checks/run.ts'
import { checkNoLostValues } from '../../lib/rules/checks/values/set-workload.ts'
import type { Check, Grader, Scenario } from '../../lib/rules/grader/grader.ts'
import type { Mistake } from '../../lib/rules/mistakes/mistake.ts'
import { lineTopology, ringTopology } from '../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { broadcast, createPlan, simulateProgram, workload } from './run.ts'

// A minimal grader with two checks and two scenarios.

export const lostValuesCheck: Check = {
  id: 'nothing-lost',
  name: 'Nothing is lost',
  scenarios: ['small', 'large'],
  modes: [],
  evaluate: (run) => checkNoLostValues(run, workload),
}

const quiescenceCheck: Check = {
  id: 'silence',
  name: 'Reaches quiescence',
  scenarios: ['large'],
  modes: ['partial-runs'],
  evaluate: (run) => checkQuiescence(run, 2000),
}

const plans: { [name: string]: (seed: number) => Partial<Plan> } = {
  small: (seed) => ({ seed, topology: lineTopology(2), operations: [broadcast(100, 'n1', 42)], until: 1000 }),
  large: (seed) => ({
    seed,
    topology: ringTopology(6),
    operations: [broadcast(100, 'n1', 42)],
    until: 8000,
    caps: { messages: 200 },
  }),
}

export function createTestGrader(mistakes: Mistake[] = [], overrides: Partial<Grader> = {}): Grader {
  const scenarios = Object.keys(plans).map(
    (name): Scenario => ({
      name,
      title: name,
      seeds: 1,
      plan: (_, { seed }) => createPlan(getPlan(name, seed)),
    }),
  )
  return {
    contract: {},
    replySchemas: {},
    featuredScenario: 'small',
    writeType: 'broadcast',
    scenarios,
    checks: [lostValuesCheck, quiescenceCheck],
    mistakes,
    ...overrides,
  }
}

export function runSmallScenario(main: ProgramMain, seed = 1) {
  return simulateProgram(main, getPlan('small', seed))
}

export function runLargeScenario(main: ProgramMain, seed = 1) {
  return simulateProgram(main, getPlan('large', seed))
}

function getPlan(name: string, seed: number): Partial<Plan> {
  return { scenario: name, ...plans[name]?.(seed) }
}

export function markShrunkFrom(original: Run, { trace, index }: Run): Run {
  return new Run({ ...trace, plan: { ...trace.plan, shrunkFrom: getRunSize(original) } }, index)
}
