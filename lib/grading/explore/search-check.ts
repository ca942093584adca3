import { pluralize } from '../../common/format.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { fail } from '../checks/finding.ts'
import { findCauseStep, step } from '../checks/steps.ts'
import {
  buildFailedResult,
  buildResult,
  isRequiredFailure,
  type RunEvaluation,
} from '../evaluate/evaluate.ts'
import { searchCheckId } from '../grader/grader.ts'
import type { GradingContext } from '../grader/restrict-grader.ts'
import { getExitReason } from '../report/exit-reason.ts'
import { toFailureDetails } from '../report/failure-details.ts'
import type { GradeEvent } from '../report/grade-event.ts'
import type { CheckResult } from '../report/report.ts'
import { describeSchedule } from './describe-schedule.ts'
import { canSearch, exploreSchedules, isExplorable } from './explore.ts'
import type { SearchSize } from './search-size.ts'
import { formatSearchSize } from './search-size.ts'

/** The second size is a fallback for programs with too many schedules. An effort of 300,000 takes about a second. */
const attempts = [
  { size: { nodes: 2, values: 2, faults: 1 }, maxEffort: 220_000 },
  { size: { nodes: 2, values: 1, faults: 1 }, maxEffort: 50_000 },
]

/** A second message per link would slow grading by a second or two. */
const messagesPerLink = 1

/** Runs the task's schedule-search star, if it has one. `trace` is the counterexample. */
export async function runSearchCheck(
  { task, grader: taskGrader, sandbox, onEvent }: GradingContext & { onEvent?: (event: GradeEvent) => void },
  program: Bundle,
): Promise<{ result: CheckResult; trace?: Trace } | undefined> {
  const check = taskGrader.checks.find(({ id }) => id === searchCheckId)
  if (check === undefined || !isExplorable(taskGrader) || !canSearch(sandbox)) return undefined
  onEvent?.({ kind: 'stage', stage: 'searching' })
  const grader = {
    ...taskGrader,
    schedules: { ...taskGrader.schedules, maxMessagesPerLink: messagesPerLink },
  }
  for (const { size, maxEffort } of attempts) {
    const search = await exploreSchedules({ task, grader, program, sandbox, size, maxEffort })
    if (search.kind === 'aborted') return undefined
    if (search.kind === 'counterexample') {
      const { run } = search.evaluation
      const finding = explainCounterexample(search.evaluation, program)
      return { result: buildFailedResult(check, task.number, { run, finding }), trace: run.trace }
    }
    if (search.kind === 'inconclusive')
      return {
        result: buildResult(
          check,
          'skipped',
          `Not checked: a schedule was too heavy to finish. ${search.explanation}`,
        ),
      }
    if (search.kind === 'error') {
      const details = toFailureDetails(explainSearchCrash(size, search.detail))
      return { result: { ...buildResult(check, 'failed', details.message), ...details } }
    }
    if (search.stats.isExhaustive) {
      const message = `Proved for ${formatSearchSize(size)} in the first exchange: ${pluralize(search.stats.schedules, 'schedule')}.`
      return { result: buildResult(check, 'passed', message) }
    }
  }
  const message = `Not checked: this program has too many schedules to search while grading. Try \`npx workbench explore ${task.number}\`.`
  return { result: buildResult(check, 'skipped', message) }
}

/** The search died without a trace. Every node runs the same program, so the step points at the first one. */
function explainSearchCrash(size: SearchSize, detail: string) {
  const text = `The program on n1 or a peer never finished the schedule. The search can't tell which node failed.`
  return fail({
    reason: 'search-crashed',
    message: `In a schedule of ${formatSearchSize(size)}, ${detail}.`,
    steps: [step.missing(0, text, { node: 'n1' })],
  })
}

function explainCounterexample({ run, findings }: RunEvaluation, { file }: Bundle) {
  const { end } = run.trace
  const schedule = describeSchedule(run)
  const finding = findings.find(isRequiredFailure)?.finding
  if (finding?.kind !== 'fails')
    return fail({
      reason: 'schedule-crashes-program',
      message: getExitReason(end, file)?.fatalError ?? '',
      at: end.at,
      steps: [
        ...schedule,
        'node' in end &&
          end.node !== '' &&
          step.note(end.at, `${end.node} ended the run.`, { node: end.node }),
      ],
    })
  const cause = findCauseStep(finding.steps)
  return fail({
    reason: 'schedule-fails-check',
    message: finding.message,
    at: finding.at,
    value: finding.value,
    steps: [...schedule.filter(({ eventId }) => eventId !== cause?.eventId), cause && step.cause(cause)],
  })
}
