// Compares each program's simulated verdict with its real-time verdict. A correct program takes about a minute.
import path from 'node:path'
import { UserError } from '../../../../lib/common/user-error.ts'
import type { Task } from '../../../../lib/course/track/task.ts'
import type { RunPlansInRealTime } from '../../../../lib/extras/maelstrom/grading/confirm-failures.ts'
import {
  gradeInRealTime,
  planRealTimeRuns,
  toRealTimeGrader,
} from '../../../../lib/extras/maelstrom/grading/grade-in-real-time.ts'
import { RealTimeRunner } from '../../../../lib/extras/maelstrom/processes/real-time-runner.ts'
import { gradeRuns } from '../../../../lib/grading/grade/grade.ts'
import type { Report } from '../../../../lib/report/report.ts'
import { loadGrader } from '../../../../lib/rules/grader/load-grader.ts'
import type { Sandbox } from '../../../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { realTime } from '../real-time.ts'

/** Simulates the real-time checks and plans, then runs them as processes, starting with any scenario that failed. */
export async function compareVerdicts(
  root: string,
  sandbox: Sandbox,
  task: Task,
  file: string,
  kind: 'solutions' | 'variants' | 'mistakes',
): Promise<string[]> {
  const job = { task, grader: await loadGrader(root, task), file, seed: 1, ...realTime }
  const runs = planRealTimeRuns(job.grader, job.seed)
  const simulated = await gradeRuns({ ...job, grader: toRealTimeGrader(job.grader), sandbox }, runs)
  const passes = simulated.report.verdict === 'passed'
  if (kind === 'mistakes' && passes) return ['needs the simulation']
  const isFailing = ({ plan }: { plan: Plan }) =>
    !passes && plan.scenario === simulated.featuredRun?.plan.scenario
  const ordered = runs.toSorted((a, b) => Number(isFailing(b)) - Number(isFailing(a)))
  const args = [path.join(root, 'dist/workbench.js'), 'node', task.number, '--file', file]
  const runner = new RealTimeRunner({ program: process.execPath, args, cwd: root }, realTime)
  let runCount = 0
  const run: RunPlansInRealTime = (plans, polling) => {
    runCount += plans.length
    return runner.run(plans, { ...polling, isGraded: true })
  }
  try {
    const { report } = await gradeInRealTime(
      {
        ...job,
        commandLine: [process.execPath, ...args],
        diagnoseStorm: (trace) => runner.diagnoseStorm(trace),
      },
      run,
      ordered,
    )
    const agrees = passes === (report.verdict === 'passed')
    const needsExactTiming = job.grader.mistakes.find(
      ({ slug }) => slug === path.parse(file).name,
    )?.needsExactTiming
    if (!agrees && needsExactTiming) return ['needs exact timing']
    if (!agrees) process.exitCode = 1
    return [agrees ? 'agree' : 'DIFFER', summarize(simulated.report), summarize(report), `${runCount} runs`]
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    process.exitCode = 1
    return [error.message]
  }
}

function summarize({ verdict, checks, mistakes }: Report): string {
  const failed = checks.filter(({ status, required }) => required && status === 'failed')
  return [verdict, ...failed.map(({ id }) => id), ...mistakes.map(({ slug }) => `(${slug})`)].join(' ')
}
