import { capitalize, formatTime, formatTimeClause, pluralize } from '../../common/format.ts'
import { describeEarlyVerdict, stageLabels } from '../../render/wording/verdict-wording.ts'
import type { GradeEvent } from '../../report/grade-event.ts'
import type { CheckResult } from '../../report/report.ts'
import type { GradingSnapshot } from '../../tui/app/live-grading.tsx'
import type { CliContext } from '../process/context.ts'
import { createProgressLog } from './progress-log.ts'

type ProgressEvent = GradeEvent | { kind: 'canceled' }

/** A display has `announce` if it can't erase what it printed. */
type Display = { show(snapshot: GradingSnapshot): void; announce?(text: string): void; clear(): void }

/**
 * Shows grading progress on stderr, and erases it when grading ends. An interactive terminal also gets the
 * propagation table and the first failure, unless `silent` is set. The verdict appears as soon as it's known. A pipe gets
 * a line now and then, if grading is slow or a run misses a budget. It hears of a failure once, and of a pass only from the report.
 */
export async function showProgress(
  context: CliContext,
  { silent = false } = {},
): Promise<(event: ProgressEvent) => void> {
  const display = await openDisplay(context, silent)
  context.onExit(display.clear)
  context.signal.addEventListener('abort', display.clear)
  let snapshot: GradingSnapshot | undefined
  let verdict = ''
  return (event) => {
    if (context.signal.aborted) return
    if (event.kind === 'planned' || event.kind === 'done') verdict = ''
    if (event.kind === 'verdict') {
      const { label, tone } = describeEarlyVerdict(event)
      verdict = `${context.style.paint(tone, `Verdict: ${label}.`)} `
    }
    snapshot = applyEvent(snapshot, event, context.style.symbols.arrows.right)
    const isRunCount = event.kind === 'run'
    const prefix = display.announce ? '' : verdict
    if (snapshot) display.show({ ...(!silent && snapshot), status: prefix + snapshot.status, isRunCount })
    else display.clear()
    if (event.kind === 'verdict' && event.verdict !== 'passed' && !silent) display.announce?.(verdict.trim())
  }
}

/** Ink is slow to load, so machine-readable formats get a plain status line. */
async function openDisplay(context: CliContext, silent: boolean): Promise<Display> {
  if (!context.stderrIsTty) return createProgressLog(context)
  if (context.interactive && !silent && context.env.INK_SCREEN_READER !== 'true') {
    const { createLiveGrading } = await import('../../tui/app/live-grading.tsx')
    return createLiveGrading(process.stderr, context.style, context.now)
  }
  const { createStatusLine } = await import('./status-line.ts')
  const showStatus = createStatusLine(context)
  return { show: ({ status }: GradingSnapshot) => showStatus(status), clear: () => showStatus('') }
}

/** Returns undefined if the command is about to print. A failure stays unchanged so that the user can read it. */
function applyEvent(
  snapshot: GradingSnapshot | undefined,
  event: ProgressEvent,
  arrow: string,
): GradingSnapshot | undefined {
  switch (event.kind) {
    case 'planned':
      return { status: `${pluralize(event.runs, 'run')} queued` }
    case 'traffic': {
      const { scenario, messages, at, until } = event
      const time = formatTimeClause(at, `by ${formatTime(at)} of ${formatTime(until)}`)
      const status = `Running ${scenario}: ${pluralize(messages, 'message')} ${time}`
      return { ...snapshot, status }
    }
    case 'repeating': {
      const status = `Repeating ${event.scenario} to confirm a failure (run ${event.runNumber} of up to ${event.maxRuns})`
      return { ...snapshot, status }
    }
    case 'run': {
      const status = `${event.done} of ${pluralize(event.runs, 'run')} done`
      if (snapshot?.failure) return { ...snapshot, status }
      return { status, trace: event.trace, failure: event.failed.find(({ required }) => required) }
    }
    case 'verdict':
      return { ...snapshot, status: '' }
    case 'stage':
      return { ...snapshot, status: `${capitalize(stageLabels[event.stage])}.` }
    case 'shrinking': {
      const status = formatShrinkStatus(event.failed, arrow)
      if (snapshot?.failure?.id === event.failed.id) return { ...snapshot, status }
      return { status, trace: event.trace, failure: event.failed }
    }
    case 'rerun':
    case 'canceled':
    case 'done':
      return undefined
  }
}

/** For example, "Shrinking: 100 → 12 nodes, 20 → 1 request". */
function formatShrinkStatus({ size, shrunkFrom = size }: CheckResult, arrow: string): string {
  if (size === undefined || shrunkFrom === undefined) return ''
  const change = (before: number, after: number, noun: string) =>
    `${before === after ? '' : `${before} ${arrow} `}${pluralize(after, noun)}`
  const nodes = change(shrunkFrom.nodes, size.nodes, 'node')
  return `Shrinking: ${nodes}, ${change(shrunkFrom.requests, size.requests, 'request')}`
}
