import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { type RunPlansInRealTime, runAndConfirmFailures } from './confirm-failures.ts'
import { rewordForRealTime } from './exit-reason.ts'
import { type GradeOptions, type GradeResult, gradeRuns } from './grade.ts'
import { planRealTimeRuns, toRealTimeGrader } from './real-time-runs.ts'

/** Grades a program that runs by itself, in real time. Throws a UserError where the machine allows no verdict. */
export async function gradeInRealTime(
  job: Omit<GradeOptions, 'sandbox'> & { date(): number },
  run: RunPlansInRealTime,
  runs = planRealTimeRuns(job.grader, job.seed),
): Promise<GradeResult> {
  const grader = toRealTimeGrader(job.grader)
  const dated = (plan: Plan): Plan => {
    const date = job.date()
    const operations = plan.operations.map((one) => ({
      ...one,
      body: grader.shiftTimestamps?.(one.body, date) ?? one.body,
    }))
    return { ...plan, operations }
  }
  let made = 0
  const sandbox: ProgramRunner = {
    async run(_bundle, plans, onTrace) {
      for await (const trace of runAndConfirmFailures(grader, plans, (some) => run(some.map(dated))))
        onTrace(trace, made++)
    },
  }
  const graded = await gradeRuns({ ...job, grader, sandbox }, runs, { shouldShrink: false })
  const { endedIn, ...report } = graded.report
  return {
    ...graded,
    report: {
      ...report,
      problem: rewordForRealTime(report.problem),
      ...(endedIn && { endedIn: unrepeatable(endedIn) }),
      checks: report.checks.map((check, index) => ({
        ...unrepeatable(check),
        ...(job.grader.checks[index]?.needsExactTiming && { message: tooExact }),
      })),
      realTime: { scenarios: made, of: grader.scenarios.filter(({ seeds }) => seeds > 0).length },
    },
  }
}

const tooExact = 'Judged in simulated time alone: a few milliseconds decide.'

function unrepeatable<Run extends { replay?: string }>({ replay: _, ...run }: Run): Omit<Run, 'replay'> {
  return run
}
