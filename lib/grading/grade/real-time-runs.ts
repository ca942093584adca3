import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from './grader.ts'
import { type PlannedRun, planRuns } from './planned-runs.ts'

/** Runs up to this size are always made. More of the larger ones would keep somebody waiting for minutes. */
const small = { nodes: 10, ms: 35_000 }
const large = { nodes: 25, ms: 60_000 }
/** Asking nodes what they know takes real time, and under a heavy load too much. That is what `test` is for. */
const mostRequests = 700

/**
 * The part of a grader that holds in real time. Runs differ from one time to the next, so none has to bring about what
 * its scenario is for.
 */
export function toRealTimeGrader(grader: Grader): Grader {
  return {
    ...grader,
    scenarios: grader.scenarios.map((scenario) => ({ ...scenario, coverageGoals: [] })),
    checks: grader.checks.map((check) => (check.needsExactTiming ? { ...check, scenarios: [] } : check)),
    mistakes: grader.mistakes.filter(({ needsExactTiming }) => !needsExactTiming),
  }
}

/** One run of each small scenario, and a large one for each required check that would go unjudged otherwise. */
export function planRealTimeRuns(grader: Grader, seed: number): PlannedRun[] {
  const possible = planRuns(grader, seed)
    .filter(({ scenario }, index, all) => all.findIndex((run) => run.scenario === scenario) === index)
    .filter(({ plan }) => fits(plan, large) && !needsSimulation(plan))
    .map((run) => ({ ...run, plan: withOneClock(run.plan) }))
  const chosen = new Set(possible.filter(({ plan }) => fits(plan, small)))
  for (const { scenarios, gold } of toRealTimeGrader(grader).checks) {
    const showing = possible.filter(({ plan }) => scenarios.includes(plan.scenario))
    const best = showing.find(({ plan }) => plan.scenario === grader.featuredScenario) ?? showing[0]
    if (!gold && best !== undefined && !showing.some((run) => chosen.has(run))) chosen.add(best)
  }
  return possible.filter((run) => chosen.has(run))
}

/** A talk with one node takes only as long as its answers. */
function fits({ nodes, until }: Plan, most: typeof small): boolean {
  return nodes.length === 1 || (nodes.length <= most.nodes && until <= most.ms)
}

/** A real process can't be stopped between two lines. */
function needsSimulation({ faults, operations }: Plan): boolean {
  return operations.length > mostRequests || faults.some(({ kind }) => kind === 'crash-after-sending')
}

/** Processes share the machine's clock. */
function withOneClock({ skew: _, ...plan }: Plan): Plan {
  return { ...plan, faults: plan.faults.filter(({ kind }) => kind !== 'clock-step') }
}
