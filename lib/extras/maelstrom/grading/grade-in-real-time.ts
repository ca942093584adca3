import { omit } from 'es-toolkit/object'
import { toArray } from '../../../common/lazy-list.ts'
import { describeAmount } from '../../../course/track/limits.ts'
import { addDebrief } from '../../../grading/grade/grade.ts'
import { buildJob, type GradeOptions } from '../../../grading/grade/job.ts'
import { reportJudgment } from '../../../grading/grade/report-judgment.ts'
import { finishGrading, type GradeResult } from '../../../grading/grade/result.ts'
import { runScenarios } from '../../../grading/grade/run-scenarios.ts'
import { decideVerdict } from '../../../grading/grade/verdict.ts'
import { type Execution, integersOnly } from '../../../rules/grader/execution.ts'
import type { Check, Grader } from '../../../rules/grader/grader.ts'
import { toIntegerGrader } from '../../../rules/grader/integer-grader.ts'
import { type PlannedRun, planRuns } from '../../../rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../../../runtime/sandbox/sandbox.ts'
import { getEpochMs } from '../../../simulator/trace/clock.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { TimedTrace, Trace } from '../../../simulator/trace/trace.ts'
import {
  hasFault,
  listUnsupportedFaults,
  removeUnsupportedFaults,
  type UnsupportedFault,
} from '../processes/unsupported-faults.ts'
import { type RunPlansInRealTime, runAndConfirmFailures, skipUnconfirmedStar } from './confirm-failures.ts'
import { addStackTrace, diagnoseStorms, type StormDiagnoser } from './diagnose-processes.ts'
import { doIdlePollsStopTimers } from './probe-idle-polls.ts'
import { probeReads } from './probe-reads.ts'

const execution: Execution = {
  usesStdio: true,
  isRepeatable: false,
  slowdown: 1,
  // Limit runs take too long in real time.
  canReach: () => false,
  ...integersOnly,
}

/** Grades a program that runs as real processes. Throws a UserError if there's no reliable verdict. */
export async function gradeInRealTime(
  options: Omit<GradeOptions, 'sandbox'> & {
    commandLine: string[]
    date(): number
    diagnoseStorm: StormDiagnoser
  },
  run: RunPlansInRealTime,
  runs = planRealTimeRuns(options.grader, options.seed),
): Promise<GradeResult> {
  const grader = toRealTimeGrader(toIntegerGrader(options.grader))
  const shiftToNow = (plan: Plan): Plan => {
    const date = options.date()
    const operations = plan.operations.map((operation) => ({
      ...operation,
      body: grader.shiftTimestamps?.(operation.body, date - getEpochMs(plan)) ?? operation.body,
    }))
    return { ...plan, operations }
  }
  const runNow: RunPlansInRealTime = (plans, polling) => run(plans.map(shiftToNow), polling)
  const lastRuns = new Map<string | undefined, TimedTrace>()
  let gradedPlans: Plan[] = []
  /** Decided at the first retry, so that a program that passes doesn't wait for the experiment. */
  let skipsIdlePolls: boolean | undefined
  const runBatch: RunPlansInRealTime = async (plans, retryPolling) => {
    if (retryPolling) skipsIdlePolls ??= await doIdlePollsStopTimers(grader, gradedPlans, runNow)
    const batch = await runNow(plans, { ...retryPolling, skipsIdlePolls: skipsIdlePolls === true })
    for (const timed of batch) lastRuns.set(timed.trace.plan.scenario, timed)
    return diagnoseStorms(grader, batch, options.diagnoseStorm)
  }
  let runCount = 0
  let runWithStackTrace: Trace | undefined
  const sandbox: ProgramRunner = {
    async run(_bundle, lazyPlans, onTrace) {
      const plans = toArray(lazyPlans)
      gradedPlans = plans
      let index = 0
      const failedProbe = runCount === 0 && (await probeReads(grader, plans, runNow))
      const traces = failedProbe
        ? [failedProbe]
        : runAndConfirmFailures(grader, plans, runBatch, options.onEvent)
      for await (const trace of traces) {
        if (runs.some(({ plan }) => plan.scenario === trace.plan.scenario)) runCount++
        if (trace.stackTrace) runWithStackTrace ??= trace
        onTrace(trace, index++)
      }
    },
  }
  const job = await buildJob({ ...options, grader, sandbox, execution }, runs)
  const judgment = await decideVerdict(job, await runScenarios(job))
  const result = await reportJudgment(job, judgment)
  const graded = finishGrading(job, await addDebrief(job, judgment, addStackTrace(result, runWithStackTrace)))
  const partlyTested = findPartlyTestedChecks(options.grader, runs)
  const { endedIn, originalExercise, ...report } = graded.report
  return {
    ...graded,
    report: {
      ...report,
      ...(endedIn && { endedIn: omit(endedIn, ['replay']) }),
      ...(originalExercise && {
        originalExercise: { ...originalExercise, commandLine: options.commandLine },
      }),
      checks: report.checks.map((check) => ({
        ...omit(skipUnconfirmedStar(check, lastRuns.get(check.scenario)), ['replay']),
        ...(check.required && check.status === 'passed' && partlyTested.has(check.id) && heldSoFar),
        ...(options.grader.checks.every(
          ({ id, modes }) => id !== check.id || modes.includes('exact-timing'),
        ) && {
          message: 'Only checked in simulated time, because it needs exact timing.',
        }),
      })),
      realTime: {
        scenarios: runCount,
        of: grader.scenarios.filter(({ limit }) => !limit).length,
        uninjectedFaults: findUninjectedFaults(options.grader, options.seed),
        omitted: findOmittedRuns(options.grader, runs),
      },
    },
  }
}

const heldSoFar = {
  status: 'skipped',
  heldSoFar: true,
  message: 'It held in real time, but some of its scenarios need the simulator.',
} as const

/** The IDs of the checks that have a part which needs exact timing, or names a handwritten scenario that doesn't run. */
export function findPartlyTestedChecks({ checks, scenarios }: Grader, runs: PlannedRun[]): Set<string> {
  const omitted = scenarios
    .filter(
      ({ name, limit, faultModel }) =>
        !limit && !faultModel && !runs.some(({ plan }) => plan.scenario === name),
    )
    .map(({ name }) => name)
  const isPartlyTested = (part: Check) =>
    part.modes.includes('exact-timing') ||
    (part.namesScenarios && part.scenarios.some((name) => omitted.includes(name)))
  return new Set(checks.filter(isPartlyTested).map(({ id }) => id))
}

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
    .filter(({ plan }) => !plan.limit && fits(plan, large) && !needsSimulation(plan, platform))
    .map((run) => ({ ...run, plan: removeUnsupportedFaults(run.plan, platform) }))
  const chosen = new Set(candidates.filter(({ plan }) => fits(plan, small)))
  for (const { scenarios, isStar } of toRealTimeGrader(grader).checks) {
    const applicable = candidates.filter(({ plan }) => scenarios.includes(plan.scenario))
    const best = applicable.find(({ plan }) => plan.scenario === grader.featuredScenario) ?? applicable[0]
    if (!isStar && best !== undefined && !applicable.some((run) => chosen.has(run))) chosen.add(best)
  }
  return candidates.filter((run) => chosen.has(run))
}

export function findOmittedRuns({ scenarios }: Grader, runs: PlannedRun[]) {
  const titles: string[] = []
  const limits = new Set<string>()
  let generatedRuns = 0
  for (const { name, title, seeds = 1, limit, faultModel } of scenarios) {
    const runCount = runs.filter(({ scenario }) => scenario.name === name).length
    if (limit) limits.add(describeAmount(limit))
    else if (faultModel) generatedRuns += seeds - runCount
    else if (runCount === 0) titles.push(title)
  }
  return { titles, limits: [...limits], generatedRuns }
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
