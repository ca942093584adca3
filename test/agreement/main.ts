// Prints the simulated verdict of each program beside the one it gets in real time, through `workbench node`:
// `npm run agreement -- solutions|variants|mistakes [task or program…]`. It mostly waits, a minute for a right program.
import path from 'node:path'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import { gradeInRealTime } from '../../lib/grading/grade/grade-in-real-time.ts'
import { loadGrader } from '../../lib/grading/grade/load-grader.ts'
import { planRealTimeRuns, toRealTimeGrader } from '../../lib/grading/grade/real-time-runs.ts'
import type { Report } from '../../lib/grading/grade/report.ts'
import { RealTimeRunner } from '../../lib/runtime/process/real-time-runner.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { UserError } from '../../lib/simulator/protocol/user-error.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { realTime } from '../support/real-time.ts'

const root = findPackageRoot()
const [kind = 'solutions', ...wanted] = process.argv.slice(2)
if (kind !== 'solutions' && kind !== 'variants' && kind !== 'mistakes')
  throw new Error(`Ask for solutions, variants or mistakes, not for "${kind}".`)
const sandbox = new Sandbox(path.join(root, 'dist'), 1)
for (const task of allTasks(loadTrack(root))) {
  for (const file of kind === 'solutions' ? [solutionFile(task)] : listPrograms(task, kind)) {
    const name = `${task.number}/${path.parse(file).name}`
    if (wanted.length === 0 || wanted.includes(task.number) || wanted.includes(name))
      process.stdout.write(`${[name, ...(await compare(task, file))].join(' | ')}\n`)
  }
}
sandbox.close()

/** Real time can show a mistake if the simulation does with the same checks, runs and clocks. That run comes first. */
async function compare(task: Task, file: string): Promise<string[]> {
  const job = { task, grader: await loadGrader(root, task), file, seed: 1, ...realTime }
  const runs = planRealTimeRuns(job.grader, job.seed)
  const simulated = await gradeRuns({ ...job, grader: toRealTimeGrader(job.grader), sandbox }, runs, {
    shouldShrink: false,
    shouldStop: () => true,
  })
  const passes = simulated.report.verdict === 'passed'
  if (kind === 'mistakes' && passes) return ['needs the simulation']
  const shows = ({ plan }: { plan: Plan }) =>
    !passes && plan.scenario === simulated.featuredRun?.plan.scenario
  const ordered = runs.toSorted((a, b) => Number(shows(b)) - Number(shows(a)))
  const args = [path.join(root, 'dist/workbench.js'), 'node', task.number, '--file', file]
  const processes = new RealTimeRunner({ program: process.execPath, args, cwd: root }, realTime)
  let made = 0
  const run = (plans: Plan[]) => {
    made += plans.length
    return processes.run(plans, { isGraded: true })
  }
  try {
    const { report } = await gradeInRealTime(job, run, ordered)
    const agrees = passes === (report.verdict === 'passed')
    const isExact = job.grader.mistakes.find(({ slug }) => slug === path.parse(file).name)?.needsExactTiming
    if (!agrees && isExact) return ['needs exact times']
    if (!agrees) process.exitCode = 1
    return [agrees ? 'agree' : 'DIFFER', summary(simulated.report), summary(report), `${made} runs`]
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    process.exitCode = 1
    return [error.message]
  }
}

function summary({ verdict, checks, mistakes }: Report): string {
  const failed = checks.filter(({ status, required }) => required && status === 'failed')
  return [verdict, ...failed.map(({ id }) => id), ...mistakes.map(({ slug }) => `(${slug})`)].join(' ')
}
