import type { Runner } from '../sandbox/sandbox.ts'
import type { Plan } from '../trace/plan.ts'
import { confirmedRuns, type RunReal } from './confirmed-runs.ts'
import { inRealTime } from './ending.ts'
import { type Graded, type GradeJob, gradeRuns } from './grade.ts'
import { realTimeGrader, realTimeRuns } from './real-time-runs.ts'

/** Grades a program that runs by itself, in real time. Throws a UserError where the machine allows no verdict. */
export async function gradeInRealTime(
  job: Omit<GradeJob, 'sandbox'> & { date(): number },
  run: RunReal,
  runs = realTimeRuns(job.grader, job.seed),
): Promise<Graded> {
  const grader = realTimeGrader(job.grader)
  const dated = (plan: Plan): Plan => {
    const date = job.date()
    const operations = plan.operations.map((one) => ({
      ...one,
      body: grader.redated?.(one.body, date) ?? one.body,
    }))
    return { ...plan, operations }
  }
  let made = 0
  const sandbox: Runner = {
    async run(_bundle, plans, onTrace) {
      for await (const trace of confirmedRuns(grader, plans, (some) => run(some.map(dated))))
        onTrace(trace, made++)
    },
  }
  const graded = await gradeRuns({ ...job, grader, sandbox }, runs, { shrinks: false })
  const { endedIn, ...report } = graded.report
  return {
    ...graded,
    report: {
      ...report,
      problem: inRealTime(report.problem),
      ...(endedIn && { endedIn: unrepeatable(endedIn) }),
      checks: report.checks.map((check, index) => ({
        ...unrepeatable(check),
        ...(job.grader.checks[index]?.byExactTime && { message: tooExact }),
      })),
      realTime: { scenarios: made, of: grader.scenarios.filter(({ seeds }) => seeds > 0).length },
    },
  }
}

const tooExact = 'Judged in simulated time alone: a few milliseconds decide.'

function unrepeatable<Run extends { replay?: string }>({ replay: _, ...run }: Run): Omit<Run, 'replay'> {
  return run
}
