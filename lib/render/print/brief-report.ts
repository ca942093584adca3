import { lacksHints, toTopicName } from '../../course/track/next-hint.ts'
import { needsTuning } from '../../demos/fanout/tuning.ts'
import { getFailureHeading } from '../../report/failure-heading.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import { findLeadingCheck, hasOnlyError } from '../../report/report.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { formatPath, joinParagraphs, pluralize, sanitize, wrap, wrapIndented } from '../format/text.ts'
import {
  renderCause,
  renderExplanation,
  renderExplanationSummary,
  renderUnusualData,
} from '../pictures/explanation/explanation.ts'
import { renderSlip } from '../pictures/explanation/slip.ts'
import { describeStatus, formatShrinkage, getCheckBadge } from '../wording/check-wording.ts'
import { formatReplayCommand, formatTuningCommand } from '../wording/commands.ts'
import type { ReportRenderOptions } from './check-text.ts'
import { renderDebrief, renderNotes } from './debrief-text.ts'
import {
  renderCrashReplay,
  renderExerciseCommand,
  renderFatalError,
  renderHeader,
  renderOmittedRuns,
  renderRealTimeNote,
  renderReport,
  renderReportDetails,
  renderVerdict,
} from './report-text.ts'

/** A terminal shows only the end of a report that exceeds its `height`, so such a report ends with the reason. */
type PrintOptions = ReportRenderOptions & { height?: number }

/** The shell's prompt takes a row too. */
const fits = (lines: string[], { height = Infinity }: PrintOptions) => lines.length < height

/** The default output of `grade`. It shows the debrief or only the first failure. */
export function renderBriefReport(report: Report, style: PrintOptions & { base: string }): string[] {
  const omitted = renderOmittedRuns(report, style)
  if (report.debrief !== undefined) {
    const verdict = [...renderVerdict(report, style), ...renderRealTimeNote(report, style)]
    return joinParagraphs([renderDebrief(verdict, report, report.debrief, style), omitted])
  }
  if (report.isStub) {
    const edit = report.passedWith ? [] : [`Edit ${sanitize(formatPath(report.file, style.base))}`]
    return [...renderHeader(report, style), '', ...edit, ...renderNextStep(report, style)]
  }
  const header = renderHeader(report, style)
  const notes = renderNotes(report, style)
  if (report.verdict === 'passed') return joinParagraphs([header, renderTally(report, style), notes, omitted])
  const failure = renderLeadingFailure(report, style)
  const commands = renderCommands(report, style)
  const others = renderOtherChecks(report, style)
  const lines = joinParagraphs([header, failure, commands, others, notes])
  if (fits(lines, style)) return lines
  return joinParagraphs([
    header,
    renderEvidence(report, style),
    others,
    notes,
    renderReason(report, style),
    commands,
  ])
}

/** The full report and the next step. */
export function renderVerboseReport(report: Report, style: PrintOptions & { base: string }): string[] {
  const details = renderReport(report, style)
  const nextStep = renderNextStep(report, style)
  const lines = joinParagraphs([details, nextStep])
  if (fits(lines, style)) return lines
  const renderOutcome = report.verdict === 'passed' ? renderVerdict : renderReason
  return joinParagraphs([details, renderOutcome(report, style), nextStep])
}

/**
 * Every failure in full, and one line for the other checks. If there's nothing to explain, it lists those that passed.
 * It has a next step only if it's too tall, and so repeats a failure's reason.
 */
export function renderFullReport(report: Report, style: PrintOptions & { base: string }): string[] {
  const hasPassed = report.verdict === 'passed'
  const hasReason = !hasPassed || report.explanation !== undefined
  const checks = report.checks.filter(({ status }) =>
    hasReason ? status === 'failed' : status !== 'skipped',
  )
  const tally = describeTally(report)
  const lines = joinParagraphs([
    renderHeader(report, style),
    ...renderReportDetails({ ...report, checks }, style),
    tally === '' ? [] : wrap(style.paint('quiet', tally), style.width),
  ])
  if (fits(lines, style) || !hasReason) return lines
  return joinParagraphs([lines, renderReason(report, style), hasPassed ? [] : renderNextStep(report, style)])
}

function renderNextStep(
  { task, verdict, isStub, passedWith, isDisturbed, isGoLoop, needsRuntime, dataRace, checks }: Report,
  style: ReportRenderOptions,
): string[] {
  // No hint is about locks.
  if (dataRace) return []
  if (checks.some(lacksHints)) return []
  const topic = style.hintTopic === undefined ? '' : ` --topic ${toTopicName(style.hintTopic)}`
  if (passedWith)
    return wrapIndented('', 'To regrade that program, use grade with --file or --bin.', style.width)
  // The fatal error has already said what to do.
  if (needsRuntime || isDisturbed || isGoLoop) return []
  if (isStub)
    return [
      ...renderSuggestedCommand('Read the task:', `npx workbench show ${task}`, style),
      ...renderSuggestedCommand('Get a hint:', `npx workbench hint ${task}`, style),
    ]
  if (verdict === 'passed')
    return renderSuggestedCommand(
      'See our solution and other designs:',
      `npx workbench solution ${task}`,
      style,
    )
  if (hasOnlyError({ verdict, checks })) return []
  const hint = renderSuggestedCommand('Get a hint:', `npx workbench hint ${task}${topic}`, style)
  if (!needsTuning({ task, checks })) return hint
  const label = 'To predict the latency, put your own fanout and interval in this command:'
  return [...renderSuggestedCommand(label, formatTuningCommand(), style), ...hint]
}

/** For one of our example programs: only the failure that it demonstrates, and how to replay it. */
export function renderExampleReport(report: Report, style: PrintOptions): string[] {
  const replay = renderReplay(report, style)
  const verdict = renderVerdict(report, style)
  const lines = [...verdict, ...joinParagraphs([renderLeadingFailure(report, style), replay])]
  if (fits(lines, style)) return lines
  return [...verdict, ...joinParagraphs([renderEvidence(report, style), renderReason(report, style), replay])]
}

/** The explanation without its cause, which `renderReason` prints a few lines later. */
function renderEvidence({ explanation }: Report, style: RenderOptions): string[] {
  if (explanation === undefined) return []
  const { cause: _, ...evidence } = explanation
  return renderExplanation(evidence, style)
}

function renderLeadingFailure(report: Report, style: ReportRenderOptions): string[] {
  return report.explanation ? renderExplanation(report.explanation, style) : renderReason(report, style)
}

/** The leading check or the fatal error, and its likely cause. */
function renderReason(report: Report, style: ReportRenderOptions): string[] {
  if (report.explanation) return renderExplanationSummary(report.explanation, style)
  const first = findLeadingCheck(report)
  return joinParagraphs([
    renderUnusualData(report.mistakes[0], style),
    [
      ...renderSlip(report.slip, style),
      ...(first ? renderFinding(first, style) : renderFatalError(report, style)),
      ...renderCause(report.mistakes[0], style),
    ],
  ])
}

function renderCommands(report: Report, style: ReportRenderOptions): string[] {
  return [
    ...renderExerciseCommand(report, style),
    ...renderReplay(report, style),
    ...renderNextStep(report, style),
  ]
}

function renderOtherChecks(report: Report, style: ReportRenderOptions): string[] {
  const first = findLeadingCheck(report)
  const others = report.checks.filter((check) => check.status === 'failed' && check !== first)
  const renderOther = report.overBudget ? renderFinding : renderTitle
  return [...others.flatMap((check) => renderOther(check, style)), ...renderTally(report, style)]
}

function renderTitle(check: CheckResult, { paint, symbols, width }: RenderOptions): string[] {
  const { glyph, label, tone } = getCheckBadge(check, symbols)
  const suffix = check.required ? '' : ` (${label})`
  return wrapIndented(`${paint(tone, glyph)} `, paint('strong', getFailureHeading(check)) + suffix, width)
}

function renderFinding(check: CheckResult, style: RenderOptions): string[] {
  return [...renderTitle(check, style), ...wrapIndented('  ', sanitize(check.message), style.width)]
}

function renderReplay(report: Report, style: ReportRenderOptions): string[] {
  const check = findLeadingCheck(report)
  // Without an explanation, the fatal error has already given the command.
  if (check === undefined) return report.explanation ? renderCrashReplay(report, style) : []
  const shrinkage = formatShrinkage(check.shrunkFrom, check.size, { isShort: true })
  const shrinking = shrinkage && `Shrunk ${shrinkage}.`
  if (check.replay === undefined) return shrinking === '' ? [] : wrap(shrinking, style.width)
  return renderSuggestedCommand(
    `${shrinking} Replay:`.trim(),
    formatReplayCommand(check.replay, style.fileArg),
    style,
  )
}

function renderTally(report: Report, { paint, width }: RenderOptions): string[] {
  if (report.checks.every(({ status }) => status === 'skipped')) return []
  return wrap(paint('quiet', `${describeTally(report)} Add --verbose for details.`.trimStart()), width)
}

/** Counts stars separately, so that the numbers agree with the verdict line. */
function describeTally({ checks }: Report): string {
  const describe = (status: ReturnType<typeof describeStatus>) => {
    const matching = checks.filter((check) => describeStatus(check) === status)
    const required = matching.filter((check) => check.required).length
    const stars = matching.length - required
    const counts = [
      required > 0 && pluralize(required, 'check'),
      stars > 0 && pluralize(stars, 'star'),
    ].filter(Boolean)
    return counts.length === 0 ? '' : `${counts.join(' and ')} ${status}. `
  }
  return (describe('passed') + describe('ran in part') + describe("didn't run")).trimEnd()
}
