import { sum } from '../../common/collections.ts'
import type { Task } from '../../course/track/task.ts'
import type { GradeEvent } from '../../report/grade-event.ts'
import type { Report } from '../../report/report.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { noVerdictGlyph } from '../format/symbols.ts'
import { justify, sanitize, wrap, wrapIndented } from '../format/text.ts'
import { formatFailureCount } from '../wording/check-wording.ts'
import {
  formatBudgetLabel,
  formatLanguageSuffix,
  formatStubLabel,
  formatVerdictLabel,
  getVerdictBadge,
} from '../wording/verdict-wording.ts'

/** One task's line in `grade --all`. */
export function renderResultLine(
  { number, title }: Task,
  report: Report,
  { width, paint, symbols }: RenderOptions,
): string {
  if (report.isStub)
    return justify(`  ${number} ${title}`, formatStubLabel(report.passedWith), width, symbols.ellipsis)
  const { verdict, stars, overBudget } = report
  const { glyph, tone } = getVerdictBadge(verdict, symbols)
  const failure = overBudget ? formatBudgetLabel(overBudget) : formatFailureCount(report, { isShort: true })
  const outcome = verdict === 'violated' ? failure : formatVerdictLabel(verdict)
  const starGlyphs =
    paint('star', symbols.star.repeat(stars)) + symbols.noStar.repeat(countStars(report) - stars)
  const right = verdict === 'passed' && countStars(report) > 0 ? `${starGlyphs} ${outcome}` : outcome
  return justify(
    `${paint(tone, glyph)} ${number} ${title}`,
    right + formatLanguageSuffix(report),
    width,
    symbols.ellipsis,
  )
}

export function renderResultTotals(reports: Report[], style: RenderOptions): string[] {
  const failed = reports.filter(({ verdict }) => verdict !== 'passed')
  const passedCount = reports.length - failed.length
  const earnedStars = sum(reports.map(({ stars }) => stars))
  const availableStars = sum(reports.map(countStars))
  const totals = `${passedCount} of ${reports.length} tasks passed, with ${earnedStars} of ${availableStars} stars.`
  const unfinished = failed.filter(({ passedWith }) => !passedWith)
  const earlier = failed.length - unfinished.length
  const note =
    earlier === 0 ? '' : ` You passed ${earlier} more in another language, which --all doesn't regrade.`
  return [...wrap(style.paint('strong', totals) + note, style.width), ...renderNextCommand(unfinished, style)]
}

function renderNextCommand(unfinished: Report[], style: RenderOptions): string[] {
  const next = unfinished.find(({ isStub }) => !isStub) ?? unfinished[0]
  if (next === undefined)
    return renderSuggestedCommand(
      'That completes the track. Compare your designs:',
      'npx workbench compare --mine',
      style,
    )
  return next.isStub
    ? renderSuggestedCommand('Read the next task:', `npx workbench show ${next.task}`, style)
    : renderSuggestedCommand(
        next.verdict === 'inconclusive' ? 'See why there is no verdict:' : 'See the first failure:',
        `npx workbench grade ${next.task}`,
        style,
      )
}

const countStars = ({ checks }: Report) => checks.filter(({ required }) => !required).length

/** Reports whether a previously failing run passes now. */
export function renderRerunResult(
  { id, outcome, failed }: GradeEvent & { kind: 'rerun' },
  { paint, symbols, width }: RenderOptions,
): string[] {
  const run = `The run ${id}`
  const renderFailure = (message: string) => wrapIndented(paint('bad', `${symbols.failed} `), message, width)
  const check = failed.find(({ required }) => required)
  if (outcome === 'fatal') return renderFailure(`${run} now ends with an error.`)
  if (outcome === 'inconclusive')
    return wrapIndented(paint('warn', `${noVerdictGlyph} `), `${run} is too heavy to finish.`, width)
  if (check !== undefined) return renderFailure(`${run} still fails. ${sanitize(check.message)}`)
  return wrapIndented(paint('good', `${symbols.passed} `), `${run} passes now.`, width)
}
