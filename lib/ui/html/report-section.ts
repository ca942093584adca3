import { formatStep } from '../../grading/grade/failure-details.ts'
import type { CheckResult, Report } from '../../grading/grade/report.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { escapeMarkup } from '../text/markup.ts'
import { failedChecks, renderCheckRule, renderReproduction } from '../text/report/check-text.ts'
import { renderProblem, renderReportDetails, renderVerdict } from '../text/report/report-text.ts'
import { renderDiagramHeader, renderDiagramRows } from '../text/space-time/playback.ts'
import { createCrashCheck } from '../viewer/crash-check.ts'
import { createViewer, type RunViewerState } from '../viewer/state.ts'
import { ansiToHtml, renderParagraphs } from './ansi-to-html.ts'
import { buildAnimation, frameWidths, htmlRenderContext, type RunAnimation } from './frames.ts'

/** `fileArg` is the path given on the command line, if the file is outside the workspace. */
export type ReportSectionInput = {
  title: string
  report: Report
  featuredRun?: Trace | undefined
  fileArg?: string | undefined
}

export function renderReportSection({
  title,
  report,
  featuredRun: trace,
  fileArg,
}: ReportSectionInput): string {
  const style = { ...htmlRenderContext, width: Number.POSITIVE_INFINITY, fileArg }
  const [failed] = failedChecks(report)
  const viewer = trace && createViewer(trace, failed ?? createCrashCheck(report, trace))
  const explanation =
    failed === undefined ? renderParagraphs(renderProblem(report, style)) : renderFailedCheck(failed, style)
  // Don't repeat the featured failure in the details.
  const rest = {
    ...report,
    ...(failed === undefined && { problem: '' }),
    checks: report.checks.filter((check) => check !== failed),
  }
  return [
    `<section id="${escapeMarkup(report.task)}">`,
    `<h2>${escapeMarkup(`${report.task} ${title}`)}</h2>`,
    renderParagraphs(renderVerdict(report, style)),
    viewer === undefined ? explanation : renderPlayer(viewer, explanation),
    ...renderReportDetails(rest, style).map((part) => `<div class="part">${renderParagraphs(part)}</div>`),
    '</section>',
  ].join('\n')
}

/** Each step is a button that jumps to its frame. */
function renderFailedCheck(check: CheckResult, style: Parameters<typeof renderReproduction>[1]): string {
  const steps = (check.steps ?? []).map(
    (step) => `<li><button type="button">${escapeMarkup(formatStep(step))}</button></li>`,
  )
  return [
    `<h3>${ansiToHtml(style.paint('bad', style.symbols.failed))} ${escapeMarkup(check.name)}</h3>`,
    ...(check.rule === undefined ? [] : [renderParagraphs(renderCheckRule(check.rule, style))]),
    `<p>${escapeMarkup(check.message)}</p>`,
    ...(steps.length === 0 ? [] : ['<ol>', ...steps, '</ol>']),
    renderParagraphs(renderReproduction(check, style)),
  ].join('\n')
}

export function renderPlayer(viewer: RunViewerState, explanation: string): string {
  const animation = buildAnimation(viewer)
  const { frames, first } = animation
  const title = escapeMarkup(frames[first]?.title ?? '')
  return [
    '<div class="run">',
    `<script type="application/json">${JSON.stringify(animation).replaceAll('<', '\\u003c')}</script>`,
    `<div class="why">${explanation}</div>`,
    '<div class="moment">',
    `<label>Time <input type="range" min="0" max="${frames.length - 1}" value="${first}"></label>`,
    `<output>${title}</output>`,
    ...frameWidths.map(
      (width, view) =>
        `<pre class="w${width}" aria-hidden="true">${renderInitialFrame(animation, view)}</pre>`,
    ),
    '</div>',
    ...frameWidths.map(
      (width) =>
        `<pre class="messages w${width}" tabindex="0" role="group" aria-label="Messages">${renderMessages(viewer, width)}</pre>`,
    ),
    '</div>',
  ].join('\n')
}

/** Shown before the player script runs, and in print. */
function renderInitialFrame({ lines, frames, first }: RunAnimation, view: number): string {
  return (frames[first]?.views[view] ?? []).map((line) => lines[line]).join('\n')
}

/** One line per message. Long runs show only the messages around the initial frame. */
function renderMessages({ diagram, at }: RunViewerState, width: number): string {
  const { rows } = diagram
  const current = rows.findLastIndex((row) => row.at <= at)
  const first = Math.max(0, Math.min(current - maxMessages / 2, rows.length - maxMessages))
  const style = { ...htmlRenderContext, width }
  const lines = renderDiagramRows(diagram, rows.slice(first, first + maxMessages), style)
  const omitted = rows.length - Math.min(rows.length, maxMessages)
  return [
    ansiToHtml(renderDiagramHeader(diagram, style)),
    ...lines.map((line, index) => `<span data-at="${rows[first + index]?.at}">${ansiToHtml(line)}</span>`),
    ...(omitted === 0 ? [] : [`${omitted} earlier and later messages are not shown.`]),
  ].join('\n')
}

const maxMessages = 300
