import { count, sizeText } from '../check/words.ts'
import type { Bundle } from '../sandbox/place.ts'
import type { Runner } from '../sandbox/sandbox.ts'
import type { Trace } from '../trace/trace.ts'
import type { Task } from '../track/task.ts'
import { endingOf } from './ending.ts'
import { canSearch, explorable, explore } from './explore.ts'
import type { Check, Grader } from './grader.ts'
import { failedResult, isRequiredFailure, type Judgement } from './judge.ts'
import type { CheckResult } from './report.ts'
import { scheduleSteps } from './schedule-steps.ts'

/** The second is for programs with too many schedules of the first. `most` is effort: 300,000 take about a second. */
const attempts = [
  { size: { nodes: 2, values: 2, faults: 1 }, most: 220_000 },
  { size: { nodes: 2, values: 1, faults: 1 }, most: 50_000 },
]

/** A second message on each link would make every grading a second or two slower. */
const messages = 1

type Job = { task: Task; grader: Grader; sandbox: Runner }

/** `trace` is the run that breaks the program. */
type Searched = { result: CheckResult; trace?: Trace }

/** Decides the gold check that is a search; undefined where the task has none, or nothing can be searched. */
export async function searchCheck(
  { task, grader: whole, sandbox }: Job,
  program: Bundle,
): Promise<Searched | undefined> {
  const check = whole.checks.find(({ searches }) => searches)
  if (check === undefined || !explorable(whole) || !canSearch(sandbox)) return undefined
  const grader = { ...whole, schedules: { ...whole.schedules, messages } }
  const told = (status: CheckResult['status'], message: string): Searched => ({
    result: { id: check.id, name: check.name, required: false, status, message, chain: [] },
  })
  for (const { size, most } of attempts) {
    const explored = await explore({ task, grader, program, sandbox, size, most })
    switch (explored.kind) {
      case 'breaks':
        return broken(check, task, explored.judgement, program)
      case 'broken':
        return told('failed', `In a schedule of ${sizeText(size)}, ${explored.how}.`)
      case 'aborted':
        return undefined
      case 'holds':
        if (explored.figures.isWhole)
          return told(
            'passed',
            `Proved for ${sizeText(size)} in the first exchange: ${count(explored.figures.schedules, 'schedule')}.`,
          )
    }
  }
  return told(
    'skipped',
    `Not judged: searching this program takes too long for a grading. Try \`npx workbench explore ${task.number}\`.`,
  )
}

function broken(check: Check, task: Task, { run, findings }: Judgement, { file }: Bundle): Searched {
  const { trace } = run
  const failed = findings.find(isRequiredFailure)?.finding
  const { message, at = trace.end.at } =
    failed?.kind === 'fails' ? failed : { message: endingOf(trace.end, file)?.problem ?? '' }
  const finding = { kind: 'fails' as const, message, at, chain: scheduleSteps(run) }
  return { result: failedResult(check, task.number, { run, finding }), trace }
}
