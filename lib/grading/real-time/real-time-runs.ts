import {
  hasFault,
  listUnsupportedFaults,
  removeUnsupportedFaults,
  type UnsupportedFault,
} from '../../runtime/process/unsupported-faults.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from '../grader/grader.ts'
import { type PlannedRun, planRuns } from '../grader/planned-runs.ts'

/** Small scenarios always run. Running all the large ones would take minutes. */
const small = { nodes: 10, ms: 35_000 }
const large = { nodes: 25, ms: 60_000 }
/** Polling node state is too slow under heavier load. Use `workbench test` for load tests. */
const maxRequests = 700

/** Disables everything that needs exact timing, and the coverage goals, which a nondeterministic run may miss. */
export function toRealTimeGrader(grader: Grader): Grader {
  return {
    ...grader,
    scenarios: grader.scenarios.map((scenario) => ({ ...scenario, coverageGoals: [] })),
    checks: grader.checks.map((check) =>
      check.modes.includes('exact-timing') ? { ...check, scenarios: [] } : check,
    ),
    mistakes: grader.mistakes.filter(({ needsExactTiming }) => !needsExactTiming),
  }
}

/** One run of each small scenario, plus a large one for each required check that isn't covered yet. */
export function planRealTimeRuns(grader: Grader, seed: number, platform = process.platform): PlannedRun[] {
  const candidates = planRuns(grader, seed)
    .filter(({ scenario }, index, all) => all.findIndex((run) => run.scenario === scenario) === index)
    .filter(({ plan }) => fits(plan, large) && !needsSimulation(plan, platform))
    .map((run) => ({ ...run, plan: removeUnsupportedFaults(run.plan, platform) }))
  const chosen = new Set(candidates.filter(({ plan }) => fits(plan, small)))
  for (const { scenarios, isStar } of toRealTimeGrader(grader).checks) {
    const applicable = candidates.filter(({ plan }) => scenarios.includes(plan.scenario))
    const best = applicable.find(({ plan }) => plan.scenario === grader.featuredScenario) ?? applicable[0]
    if (!isStar && best !== undefined && !applicable.some((run) => chosen.has(run))) chosen.add(best)
  }
  return candidates.filter((run) => chosen.has(run))
}

export function findUninjectedFaults(
  grader: Grader,
  seed: number,
  platform = process.platform,
): UnsupportedFault[] {
  const runs = planRuns(grader, seed)
  return listUnsupportedFaults(platform).filter((fault) => runs.some(({ plan }) => hasFault(plan, fault)))
}

/** A single-node run ends with its last reply, so its planned duration doesn't matter. */
function fits({ nodes, until }: Plan, limits: typeof small): boolean {
  return nodes.length === 1 || (nodes.length <= limits.nodes && until <= limits.ms)
}

/** A scenario still makes sense with synchronized clocks, but not without its pauses or crashes. */
function needsSimulation(plan: Plan, platform: NodeJS.Platform): boolean {
  return (
    plan.operations.length > maxRequests ||
    listUnsupportedFaults(platform).some((fault) => fault !== 'clock-skew' && hasFault(plan, fault))
  )
}
