import { formatTime } from '../../common/format.ts'
import type { Task } from '../../course/track/task.ts'
import type { JudgedReplay } from '../../playground/challenges/judge.ts'
import { listActions } from '../../playground/play/actions.ts'
import { isFailedOutcome, type PlanOutcome } from '../../playground/play/replay-plan.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace, listDocumentedRequests } from '../../simulator/trace/trace-index.ts'
import { describeAction, nameFault } from '../format/actions.ts'
import type { RenderOptions } from '../format/render-options.ts'
import {
  formatPath,
  joinParagraphs,
  pluralize,
  sanitize,
  truncate,
  wrap,
  wrapIndented,
} from '../format/text.ts'
import { renderExplanation } from '../pictures/explanation/explanation.ts'
import { createLiveViewer } from '../viewer/live-viewer.ts'
import { hasHistory } from '../viewer/table-view.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { describeChallengeVerdict } from '../wording/challenge-wording.ts'
import { describeVerdict } from '../wording/verdict-wording.ts'
import { renderPrintedTable } from './printed-table.ts'
import { renderErrorDetails } from './report-text.ts'

/** More consecutive requests than this are shown as a count. */
const maxListedRequests = 5

type ReplayedPlan = { task: Task; file: string; result: JudgedReplay }

/** The output of `replay` for a plan file: the actions, the final state and the outcome. */
export function renderPlanReplay(
  { task, file, result }: ReplayedPlan,
  style: RenderOptions & { base: string },
): string[] {
  const { paint, symbols, width, base } = style
  const { outcome, featuredRun: trace, explanation } = result
  const errorReplies = trace ? renderErrorReplies(trace, style) : []
  const viewer = trace && createLiveViewer(trace, new Run(trace).endsAt)
  const headline = describeOutcome(outcome)
  const isInconclusive =
    ['differ', 'unsettled', 'wrong'].includes(outcome.kind) ||
    result.challenge?.verdict.kind === 'won' ||
    errorReplies.length > 0
  const tone = isFailedOutcome(outcome) ? 'bad' : isInconclusive ? 'warn' : 'good'
  const glyph = { bad: symbols.failed, warn: symbols.bullet, good: symbols.passed }[tone]
  const sections = [
    viewer ? renderRun(viewer, style) : [],
    [
      ...wrapIndented(paint(tone, `${glyph} ${task.number} `), paint('strong', sanitize(headline)), width),
      ...wrap(paint('quiet', formatPath(sanitize(file), base)), width),
    ],
    errorReplies,
    renderDetails(outcome, style),
    result.challenge ? renderChallenge(result.challenge, style) : [],
    explanation ? renderExplanation(explanation, style, { hasHeadline: false }) : [],
  ]
  return joinParagraphs(sections)
}

/** A history has a row for each action. Any other table follows a list of them. */
function renderRun(viewer: RunViewerState, style: RenderOptions): string[] {
  const { trace, propagation } = viewer.network
  const title = style.paint('title', `${pluralize(trace.plan.nodes.length, 'node')}, seed ${trace.plan.seed}`)
  // Empty cells would claim that the nodes have nothing, even if their state couldn't be read.
  const table = propagation.values.length > 0 || viewer.chart ? renderPrintedTable(viewer, style) : []
  if (hasHistory(viewer) && table.length > 0) return [title, ...table]
  return joinParagraphs([[title, ...renderActions(trace, style)], table])
}

function renderChallenge(
  { spec, verdict }: NonNullable<JudgedReplay['challenge']>,
  { paint, width }: RenderOptions,
): string[] {
  const result =
    verdict.kind === 'won'
      ? `The plan meets the goal in ${pluralize(verdict.moves, 'move')}.`
      : "The plan doesn't meet the goal."
  return [
    ...wrap(`${paint('title', 'Challenge:')} ${spec.goal}`, width),
    ...wrap(`${paint('strong', result)} ${sanitize(describeChallengeVerdict(verdict))}`, width),
    ...(verdict.kind === 'won' ? wrap(spec.lesson, width) : []),
  ]
}

function renderActions({ plan, end }: Trace, { paint, symbols, width }: RenderOptions): string[] {
  const endedEarly = end.kind !== 'finished'
  const actions = listActions(plan).filter(({ at }) => !endedEarly || at <= end.at)
  const rows: { at: number; text: string }[] = []
  let requests: typeof actions = []
  const flushRequests = () => {
    const [first] = requests
    const last = formatTime(requests.at(-1)?.at ?? 0)
    if (first && requests.length > maxListedRequests)
      rows.push({ at: first.at, text: `${pluralize(requests.length, 'request')}, until ${last}` })
    else for (const { at, action } of requests) rows.push({ at, text: describeAction(action, plan.nodes) })
    requests = []
  }
  for (const { at, action } of actions) {
    if (action.kind === 'request') requests.push({ at, action })
    else {
      flushRequests()
      rows.push({ at, text: describeAction(action, plan.nodes) })
    }
  }
  flushRequests()
  rows.push(
    endedEarly ? { at: end.at, text: 'The run stops early' } : { at: plan.until, text: 'The plan ends' },
  )
  return rows.map(({ at, text }) =>
    truncate(`${paint('quiet', formatTime(at).padStart(9))}  ${sanitize(text)}`, width, symbols.ellipsis),
  )
}

function describeOutcome(outcome: PlanOutcome): string {
  switch (outcome.kind) {
    case 'error':
      return describeVerdict({ verdict: outcome.error.verdict, checks: [], durationMs: 0 })
    case 'agree':
      return 'The replicas agree.'
    case 'rejected':
      return 'Your program rejected every write.'
    case 'unobserved':
      return 'Your program ran without errors.'
    case 'unreadable':
      return `Can't read the state of ${outcome.node}: ${outcome.detail}.`
    case 'wrong':
      return 'The replicas agree, but not on the expected state.'
    case 'diverged':
      return "The replicas didn't converge."
    case 'differ':
      return 'The replicas differ.'
    case 'unsettled':
      return 'The replicas differ so far.'
  }
}

function renderErrorReplies(trace: Trace, { width }: RenderOptions): string[] {
  const rejected = listDocumentedRequests(indexTrace(trace), trace.plan).filter(
    ({ reply }) => reply?.body.type === 'error',
  )
  const text = rejected[0]?.reply?.body.text
  if (rejected.length === 0) return []
  const example = typeof text === 'string' ? ` The first error was: ${sanitize(text)}` : ''
  return wrap(
    `Your program replied to ${pluralize(rejected.length, 'request')} with an error.${example}`,
    width,
  )
}

function renderDetails(outcome: PlanOutcome, style: RenderOptions): string[] {
  // A plan file has no run ID, so there's no replay command to suggest.
  if (outcome.kind === 'error') return renderErrorDetails(outcome.error, style)
  if (outcome.kind === 'differ' && outcome.excuse)
    return wrap(
      `This isn't counted as a failure, because the task doesn't require convergence after ${sanitize(nameFault(outcome.excuse))}.`,
      style.width,
    )
  if (outcome.kind === 'differ')
    return wrap("This isn't counted as a failure. Only grading checks all of the task's rules.", style.width)
  if (outcome.kind !== 'unsettled') return []
  return wrap("This isn't a failure, because the plan ends before the deadline to converge.", style.width)
}
