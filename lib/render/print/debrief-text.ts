import { localizeCommands } from '../../course/launcher.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import type { Debrief } from '../../rules/grader/lesson.ts'
import { paintCodeSpans } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { joinParagraphs, padEnd, sanitize, wrap, wrapIndented } from '../format/text.ts'
import { formatSummaryWithCommand } from '../wording/commands.ts'
import { renderDebriefTable } from '../wording/debrief-table.ts'
import { formatPassStands } from '../wording/verdict-wording.ts'

/** Leaves one row of a 24-row terminal for the prompt. */
const visibleLines = 23

/** A passing report, below its `verdict` lines. If those would scroll out of view, it ends with them too. */
export function renderDebrief(
  verdict: string[],
  report: Report,
  debrief: Debrief,
  style: RenderOptions,
): string[] {
  const lines = joinParagraphs([
    verdict,
    renderNotes(report, style),
    ...renderFindings(debrief, style),
    renderMissedStars(report, style),
    renderLinks(report, debrief, style),
  ])
  return lines.length > visibleLines ? joinParagraphs([lines, verdict]) : lines
}

export function renderNotes(report: Report, { width, paint }: RenderOptions): string[] {
  return (report.notes ?? []).flatMap(({ message }) =>
    wrap(`${paint('warn', 'Note:')} ${sanitize(message)}`, width),
  )
}

function renderRematch(rematch: NonNullable<Debrief['rematch']>, { width, paint }: RenderOptions): string[] {
  const result = rematch.isBroken ? 'still works' : 'now fails'
  const headline = paint('strong', `Your attack on ${rematch.task} ${result}.`)
  return wrap(`${headline} ${sanitize(rematch.outcome)}`, width)
}

/** The summary, the table with its method, and the limitation, as separate paragraphs. */
export function renderFindings({ findings, rematch }: Debrief, style: RenderOptions): string[][] {
  const { width, paint } = style
  const format = (text: string) => paintCodeSpans(localizeCommands(sanitize(text)), paint)
  const attack = rematch ? renderRematch(rematch, style) : []
  if (findings.kind === 'unmeasured') return [wrap(format(findings.reason), width), attack]
  const method = findings.method === undefined ? [] : wrap(paint('quiet', sanitize(findings.method)), width)
  const pass = findings.whyPassStands ? wrap(format(formatPassStands(findings.whyPassStands)), width) : []
  return [
    wrap(format(style.hideCommandHints ? findings.summary : formatSummaryWithCommand(findings)), width),
    [...renderDebriefTable(findings, style), ...method, ...pass],
    attack,
    wrap(`${paint('warn', 'Still breaks:')} ${format(findings.limitation)}`, width),
  ]
}

export function listMissedStars({ checks }: Report): CheckResult[] {
  return checks.filter(
    ({ required, status, notApplicable }) => !required && status !== 'passed' && !notApplicable,
  )
}

function renderMissedStars(report: Report, { width, paint, symbols }: RenderOptions): string[] {
  return listMissedStars(report).flatMap(({ name, status, message }) => [
    ...wrapIndented(
      `${symbols.noStar} ${status === 'failed' ? 'Missed' : 'Not earned'}: `,
      paint('strong', name),
      width,
    ),
    ...wrapIndented('  ', sanitize(message), width),
  ])
}

function renderLinks(
  report: Report,
  { challenge, question, isComparable, next }: Debrief,
  { width, paint }: RenderOptions,
): string[] {
  const link = (label: string, command: string, text?: string) => {
    const prefix = paint('strong', padEnd(label, 11))
    const painted = paint('accent', localizeCommands(`npx workbench ${command}`))
    return text === undefined
      ? [prefix + painted]
      : [...wrapIndented(prefix, text, width), ' '.repeat(11) + painted]
  }
  const { task } = report
  const hint = listMissedStars(report).some(({ status }) => status === 'failed')
    ? link('Star hint', `hint ${task}`)
    : []
  return [
    ...hint,
    ...(challenge ? link('Challenge', `play ${task} --challenge`) : []),
    ...link('Solutions', `solution ${task}`),
    ...(question === '' ? [] : link('Interview', `interview --task ${task}`, question)),
    ...(isComparable ? link('Compare', 'compare --mine') : []),
    ...(next ? link('Next', `show ${next.number}`, `${next.number} ${next.title}`) : []),
  ]
}
