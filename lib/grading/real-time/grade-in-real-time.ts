import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { type GradeOptions, type GradeResult, gradeRuns } from '../grade/grade.ts'
import { toIntegerGrader } from '../grader/integer-grader.ts'
import { type RunPlansInRealTime, runAndConfirmFailures } from './confirm-failures.ts'
import { findUninjectedFaults, planRealTimeRuns, toRealTimeGrader } from './real-time-runs.ts'

/** Grades a program that runs as real processes. Throws a UserError if the machine is too busy for a verdict. */
export async function gradeInRealTime(
  options: Omit<GradeOptions, 'sandbox'> & { date(): number },
  run: RunPlansInRealTime,
  runs = planRealTimeRuns(options.grader, options.seed),
): Promise<GradeResult> {
  const grader = toRealTimeGrader(toIntegerGrader(options.grader))
  const shiftToNow = (plan: Plan): Plan => {
    const date = options.date()
    const operations = plan.operations.map((operation) => ({
      ...operation,
      body: grader.shiftTimestamps?.(operation.body, date) ?? operation.body,
    }))
    return { ...plan, operations }
  }
  let runCount = 0
  const sandbox: ProgramRunner = {
    async run(_bundle, plans, onTrace) {
      for await (const trace of runAndConfirmFailures(grader, plans, (batch) => run(batch.map(shiftToNow))))
        onTrace(trace, runCount++)
    },
  }
  const graded = await gradeRuns({ ...options, grader, sandbox }, runs, {
    shouldShrink: false,
    isRealTime: true,
  })
  const { endedIn, ...report } = graded.report
  return {
    ...graded,
    report: {
      ...report,
      ...(endedIn && { endedIn: omitReplayId(endedIn) }),
      checks: report.checks.map((check) => ({
        ...omitReplayId(check),
        ...(options.grader.checks.every(
          ({ id, modes }) => id !== check.id || modes.includes('exact-timing'),
        ) && {
          message: 'Only checked in simulated time, because it needs exact timing.',
        }),
      })),
      realTime: {
        scenarios: runCount,
        of: grader.scenarios.filter(({ seeds }) => seeds !== 0).length,
        uninjectedFaults: findUninjectedFaults(options.grader, options.seed),
      },
    },
  }
}

function omitReplayId<Run extends { replay?: string }>({ replay: _, ...run }: Run): Omit<Run, 'replay'> {
  return run
}
