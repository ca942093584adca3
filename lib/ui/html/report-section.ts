import { formatStep } from '../../grading/grade/failure-details.ts'
import type { CheckResult, Report } from '../../grading/grade/report.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { exhibitOf, type RunViewerState } from '../terminal/run/exhibit.ts'
import { endingCheck } from '../terminal/run/state.ts'
import { escapeMarkup } from '../text/markup.ts'
import { failedChecks, renderCheckRule, renderReproduction } from '../text/report/check-text.ts'
import { renderProblem, renderReportDetails, renderVerdict } from '../text/report/report-text.ts'
import { renderDiagramViewport } from '../text/space-time/playback.ts'
import { ansiToHtml, renderParagraphs } from './ansi-to-html.ts'
import { buildAnimation, frameWidths, htmlRenderContext, type RunAnimation } from './frames.ts'

/** What was graded; `named` is how the person named the file, if it is not the one in their workspace. */
export type ReportSectionInput = {
  title: string
  report: Report
  featuredRun?: Trace | undefined
  fileArg?: string | undefined
}

/** All about one grading, as the part of a page: the verdict, why, the run at any moment, and the other checks. */
export function renderReportSection({
  title,
  report,
  featuredRun: trace,
  fileArg,
}: ReportSectionInput): string {
  const pen = { ...htmlRenderContext, width: Number.POSITIVE_INFINITY, fileArg }
  const [failed] = failedChecks(report)
  const exhibit = trace && exhibitOf(trace, failed ?? endingCheck(report, trace), true)
  const why = failed === undefined ? renderParagraphs(renderProblem(report, pen)) : explanation(failed, pen)
  // What is explained above the run isn't told again.
  const rest = {
    ...report,
    ...(failed === undefined && { problem: '' }),
    checks: report.checks.filter((check) => check !== failed),
  }
  return [
    `<section id="${escapeMarkup(report.task)}">`,
    `<h2>${escapeMarkup(`${report.task} ${title}`)}</h2>`,
    renderParagraphs(renderVerdict(report, pen)),
    exhibit === undefined ? why : runHtml(exhibit, why),
    ...renderReportDetails(rest, pen).map((part) => `<div class="part">${renderParagraphs(part)}</div>`),
    '</section>',
  ].join('\n')
}

/** The sentences of a failed check, its steps as buttons that lead to their moments. */
function explanation(check: CheckResult, pen: Parameters<typeof renderReproduction>[1]): string {
  const steps = (check.steps ?? []).map(
    (step) => `<li><button type="button">${escapeMarkup(formatStep(step))}</button></li>`,
  )
  return [
    `<h3>${ansiToHtml(pen.paint('bad', pen.symbols.failed))} ${escapeMarkup(check.name)}</h3>`,
    ...(check.rule === undefined ? [] : [renderParagraphs(renderCheckRule(check.rule, pen))]),
    `<p>${escapeMarkup(check.message)}</p>`,
    ...(steps.length === 0 ? [] : ['<ol>', ...steps, '</ol>']),
    renderParagraphs(renderReproduction(check, pen)),
  ].join('\n')
}

function runHtml(exhibit: RunViewerState, why: string): string {
  const film = buildAnimation(exhibit)
  const { frames, first } = film
  const title = escapeMarkup(frames[first]?.title ?? '')
  return [
    '<div class="run">',
    `<script type="application/json">${JSON.stringify(film).replaceAll('<', '\\u003c')}</script>`,
    `<div class="why">${why}</div>`,
    '<div class="moment">',
    `<label>${slide} <input type="range" min="0" max="${frames.length - 1}" value="${first}"></label>`,
    `<output>${title}</output>`,
    ...frameWidths.map(
      (width, view) => `<pre class="w${width}" aria-hidden="true">${pictureOf(film, view)}</pre>`,
    ),
    '</div>',
    ...frameWidths.map(
      (width) =>
        `<pre class="messages w${width}" tabindex="0" role="group" aria-label="Messages">${messages(exhibit, width)}</pre>`,
    ),
    '</div>',
  ].join('\n')
}

/** What there is to see before any script has run, and on paper. */
function pictureOf({ lines, frames, first }: RunAnimation, view: number): string {
  return (frames[first]?.views[view] ?? []).map((line) => lines[line]).join('\n')
}

/** A line for each message, with its moment; of very many those around the moment that matters. */
function messages({ diagram, at }: RunViewerState, width: number): string {
  const { rows } = diagram
  const near = rows.findLastIndex((row) => row.at <= at)
  const first = Math.max(0, Math.min(near - mostMessages / 2, rows.length - mostMessages))
  const shown = { ...htmlRenderContext, width, first, height: mostMessages + 1 }
  const [heading = '', ...lines] = renderDiagramViewport(diagram, rows, shown)
  const left = rows.length - Math.min(rows.length, mostMessages)
  return [
    ansiToHtml(heading),
    ...lines.map((line, index) => `<span data-at="${rows[first + index]?.at}">${ansiToHtml(line)}</span>`),
    ...(left === 0 ? [] : [notShown(left)]),
  ].join('\n')
}

const mostMessages = 300
const slide = 'Time'
const notShown = (lines: number) => `${lines} more, before and after these, are not on this page.`
