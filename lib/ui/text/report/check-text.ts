import stringWidth from 'string-width'
import { formatTime, pluralize } from '../../../grading/checks/format.ts'
import type { Step } from '../../../grading/checks/steps.ts'
import { formatStepTime } from '../../../grading/report/failure-details.ts'
import type { CheckResult, Report } from '../../../grading/report/report.ts'
import { quoteForShell } from '../../../simulator/protocol/quote-for-shell.ts'
import type { RunSize } from '../../../simulator/trace/plan.ts'
import { paintPlain, type Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderSuggestedCommand } from '../../format/suggested-command.ts'
import { type Symbols, unicodeSymbols } from '../../format/symbols.ts'
import { padEnd, sanitize, wrap, wrapIndented } from '../../format/text.ts'
import { renderComparison } from '../../models/report/state-comparison.ts'
import { describeOutcome } from '../../models/report/step-outcome.ts'

/** `fileArg` is the user's --file argument, which replay commands must repeat. */
export type ReportRenderOptions = RenderOptions & { fileArg?: string | undefined }

export function renderCheck(check: CheckResult, style: ReportRenderOptions): string[] {
  const { paint, width } = style
  const { glyph, label, tone } = getCheckBadge(check, style.symbols)
  const prefix = `${paint(tone, `${glyph} ${padEnd(label, 7)}`)} `
  const name = paint('strong', check.name)
  const line = `${prefix}${name}  ${paint('quiet', sanitize(check.message))}`
  if (check.status === 'passed' && stringWidth(line) <= width) return [line.trimEnd()]
  return [...wrapIndented(prefix, name, width), ...renderDetails(check, style)]
}

/** Excludes stars, which can't fail a task. Traffic rules come last, because correctness matters more. */
export function failedChecks({ checks }: Pick<Report, 'checks'>): CheckResult[] {
  const failed = checks.filter(({ required, status }) => required && status === 'failed')
  return [...failed.filter(({ traffic }) => !traffic), ...failed.filter(({ traffic }) => traffic)]
}

/** For example, "1 of 7 checks failed". The total excludes stars, and `isShort` omits it if that needs saying. */
export function formatFailureCount({ checks }: Pick<Report, 'checks'>, { isShort = false } = {}): string {
  const total = checks.filter(({ required }) => required).length
  const failed = failedChecks({ checks }).length
  if (isShort && total < checks.length) return `${pluralize(failed, 'check')} failed`
  return `${failed} of ${pluralize(total, total < checks.length ? 'required check' : 'check')} failed`
}

export function getCheckBadge(
  { status, required }: Pick<CheckResult, 'status' | 'required'>,
  symbols: Symbols,
): { glyph: string; label: string; tone: Tone } {
  switch (status) {
    case 'passed':
      return required
        ? { glyph: symbols.passed, label: 'passed', tone: 'good' }
        : { glyph: symbols.star, label: 'star', tone: 'star' }
    case 'failed':
      return required
        ? { glyph: symbols.failed, label: 'FAILED', tone: 'bad' }
        : { glyph: symbols.noStar, label: 'no star', tone: 'quiet' }
    case 'skipped':
      return { glyph: symbols.skipped, label: 'skipped', tone: 'quiet' }
  }
}

function renderDetails(check: CheckResult, style: ReportRenderOptions): string[] {
  const { width, paint } = style
  const indent = width >= 60 ? 10 : 2
  const indentLines = (lines: string[]) => lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line))
  const innerWidth = Math.max(10, width - indent)
  if (check.status !== 'failed')
    return indentLines(check.message === '' ? [] : wrap(paint('quiet', sanitize(check.message)), innerWidth))
  const rule = check.rule === undefined ? [] : renderCheckRule(check.rule, { paint, width: innerWidth })
  const lines = [...rule, ...wrap(sanitize(check.message), innerWidth)]
  const steps = renderSteps(check.steps ?? [], innerWidth, style.symbols, paint)
  return indentLines([...lines, ...steps, ...renderReproduction(check, { ...style, width: innerWidth })])
}

export function renderSteps(
  steps: Step[],
  width: number,
  symbols = unicodeSymbols,
  paint = paintPlain,
): string[] {
  const times = formatStepTimes(steps)
  return steps.flatMap((step, index) => {
    const { text, source, comparison } = step
    const label = `${String(index + 1).padStart(3)}. ${times[index]}  `
    const outcome = describeOutcome(step, symbols)
    const table = comparison ? renderComparison(comparison, { paint, symbols, width: width - 5 }) : []
    return [
      ...wrapIndented(label, sanitize(source ? `${text} (${source.file}:${source.line})` : text), width),
      ...table.map((line) => `     ${line}`),
      ...(outcome === '' ? [] : wrapIndented(' '.repeat(label.length), sanitize(outcome), width)),
    ]
  })
}

/** Pads the times to equal width so that they line up. */
export function formatStepTimes(steps: { at: number }[], format = formatStepTime): string[] {
  const times = steps.map(({ at }) => format(at))
  const width = Math.max(...times.map(({ length }) => length))
  return times.map((time) => time.padStart(width))
}

/** Identifies the failing run and the command that replays it. */
function renderReproduction(check: CheckResult, style: ReportRenderOptions): string[] {
  const run = describeRun(check)
  const lines = run === '' ? [] : wrap(style.paint('quiet', run), style.width)
  if (check.replay === undefined) return lines
  return [
    ...lines,
    ...renderSuggestedCommand('Replay it:', formatReplayCommand(check.replay, style.fileArg), style),
  ]
}

function renderCheckRule(rule: string, { paint, width }: Pick<RenderOptions, 'paint' | 'width'>): string[] {
  return wrapIndented('Rule: ', rule, width).map((line) => paint('quiet', line))
}

export function describeRun({ scenario, seed, at, size, shrunkFrom }: CheckResult): string {
  if (scenario === undefined) return ''
  const run = seed === undefined ? scenario : `${scenario}, seed ${seed}`
  const time = at === undefined ? '' : `; fails at ${formatTime(at)}`
  const shrinkage = formatShrinkage(shrunkFrom, size)
  const shrunk = shrunkFrom === undefined ? '' : `, shrunk ${shrinkage}`.trimEnd()
  return `Failing run: ${run}${shrunk}${time}.`
}

/** Mentions only the counts that shrank: "from 5 nodes to 2, and from 44 requests to 1". */
export function formatShrinkage(before: RunSize | undefined, after: RunSize | undefined): string {
  if (!before || !after) return ''
  return [
    after.nodes < before.nodes && `from ${pluralize(before.nodes, 'node')} to ${after.nodes}`,
    after.requests < before.requests && `from ${pluralize(before.requests, 'request')} to ${after.requests}`,
  ]
    .filter(Boolean)
    .join(', and ')
}

export function formatReplayCommand(replay: string, fileArg: string | undefined): string {
  return `npx workbench replay ${quoteForShell(sanitize(replay))}${formatFileOption(fileArg)}`
}

/** The suffix that makes a suggested command use the same file as the current one. */
export function formatFileOption(fileArg: string | undefined): string {
  return fileArg === undefined ? '' : ` --file ${quoteForShell(sanitize(fileArg))}`
}
