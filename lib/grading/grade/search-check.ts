import type { Task } from '../../course/track/task.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { formatSearchSize, pluralize } from '../checks/format.ts'
import { describeSchedule } from './describe-schedule.ts'
import { buildFailedResult, isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import { getExitReason } from './exit-reason.ts'
import { canSearch, exploreSchedules, isExplorable } from './explore.ts'
import type { Check, Grader } from './grader.ts'
import type { CheckResult } from './report.ts'

/** The second is for programs with too many schedules of the first. `most` is effort: 300,000 take about a second. */
const attempts = [
  { size: { nodes: 2, values: 2, faults: 1 }, most: 220_000 },
  { size: { nodes: 2, values: 1, faults: 1 }, most: 50_000 },
]

/** A second message on each link would make every grading a second or two slower. */
const messages = 1

type Job = { task: Task; grader: Grader; sandbox: ProgramRunner }

/** `trace` is the run that breaks the program. */
type Searched = { result: CheckResult; trace?: Trace }

/** Decides the gold check that is a search; undefined where the task has none, or nothing can be searched. */
export async function runSearchCheck(
  { task, grader: whole, sandbox }: Job,
  program: Bundle,
): Promise<Searched | undefined> {
  const check = whole.checks.find(({ usesScheduleSearch }) => usesScheduleSearch)
  if (check === undefined || !isExplorable(whole) || !canSearch(sandbox)) return undefined
  const grader = { ...whole, schedules: { ...whole.schedules, messages } }
  const told = (status: CheckResult['status'], message: string): Searched => ({
    result: { id: check.id, name: check.name, required: false, status, message, chain: [] },
  })
  for (const { size, most } of attempts) {
    const explored = await exploreSchedules({ task, grader, program, sandbox, size, maxEffort: most })
    switch (explored.kind) {
      case 'breaks':
        return broken(check, task, explored.evaluation, program)
      case 'broken':
        return told('failed', `In a schedule of ${formatSearchSize(size)}, ${explored.how}.`)
      case 'aborted':
        return undefined
      case 'holds':
        if (explored.stats.isExhaustive)
          return told(
            'passed',
            `Proved for ${formatSearchSize(size)} in the first exchange: ${pluralize(explored.stats.schedules, 'schedule')}.`,
          )
    }
  }
  return told(
    'skipped',
    `Not judged: searching this program takes too long for a grading. Try \`npx workbench explore ${task.number}\`.`,
  )
}

function broken(check: Check, task: Task, { run, findings }: RunEvaluation, { file }: Bundle): Searched {
  const { trace } = run
  const failed = findings.find(isRequiredFailure)?.finding
  const { message, at = trace.end.at } =
    failed?.kind === 'fails' ? failed : { message: getExitReason(trace.end, file)?.problem ?? '' }
  const finding = { kind: 'fails' as const, message, at, chain: describeSchedule(run) }
  return { result: buildFailedResult(check, task.number, { run, finding }), trace }
}
