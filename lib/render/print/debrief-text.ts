import { isGoFile } from '../../common/language.ts'
import { localizeCommands } from '../../course/launcher.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import type { Debrief } from '../../rules/grader/lesson.ts'
import { paintCodeSpans } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { joinParagraphs, padEnd, sanitize, wrap, wrapIndented } from '../format/text.ts'
import { formatCheckReplay, formatSummaryWithCommand } from '../wording/commands.ts'
import { renderDebriefTable } from '../wording/debrief-table.ts'
import { formatPassStands } from '../wording/verdict-wording.ts'
import type { ReportRenderOptions } from './check-text.ts'

/** Output that goes to a pipe or a file is laid out for a terminal of this height. */
const defaultHeight = 24

/**
 * A passing report, below its `verdict` lines. If it's taller than the terminal, it suggests only three commands. If
 * the verdict still scrolls out of view, the report ends with it too.
 */
export function renderDebrief(
  verdict: string[],
  report: Report,
  debrief: Debrief,
  { height = Infinity, ...style }: ReportRenderOptions & { height?: number },
): string[] {
  // The shell's prompt takes a row too.
  const fits = (lines: string[]) => lines.length < (Number.isFinite(height) ? height : defaultHeight)
  const body = joinParagraphs([
    verdict,
    renderNotes(report, style),
    ...renderFindings(debrief, style),
    renderMissedStars(report, style),
  ])
  const links = renderLinks(report, debrief, style)
  const full = joinParagraphs([body, links.full])
  if (fits(full)) return full
  const short = joinParagraphs([body, links.short])
  return fits(short) ? short : joinParagraphs([short, verdict])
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

function renderMissedStars(report: Report, style: ReportRenderOptions): string[] {
  const { width, paint, symbols, fileArg } = style
  return listMissedStars(report).flatMap((star) => [
    ...wrapIndented(
      `${symbols.noStar} ${star.status === 'failed' ? 'Missed' : 'Not earned'}: `,
      paint('strong', star.name),
      width,
    ),
    ...wrapIndented('  ', sanitize(star.message), width),
    ...(star.replay ? renderSuggestedCommand('  Why:', formatCheckReplay(star, fileArg), style) : []),
  ])
}

function renderLinks(
  report: Report,
  { challenge, question, isComparable, next }: Debrief,
  { width, paint }: RenderOptions,
) {
  const link = (label: string, command: string, text?: string) => {
    const prefix = paint('strong', padEnd(label, 11))
    const painted = paint('accent', localizeCommands(`npx workbench ${command}`))
    return text === undefined
      ? [prefix + painted]
      : [...wrapIndented(prefix, text, width), ' '.repeat(11) + painted]
  }
  const { task } = report
  const hasMissedStar = listMissedStars(report).some(({ status }) => status === 'failed')
  const hint = hasMissedStar ? link('Star hint', `hint ${task}`) : []
  const solutions = link('Solutions', `solution ${task}`)
  const challengeNote = isGoFile(report.file) ? 'Its program is in TypeScript.' : undefined
  const interview = `interview --task ${task}`
  return {
    full: [
      ...hint,
      ...(challenge ? link('Challenge', `play ${task} --challenge`, challengeNote) : []),
      ...solutions,
      ...(question === '' ? [] : link('Interview', interview, question)),
      ...(isComparable ? link('Compare', 'compare --mine') : []),
      ...(next ? link('Next', `show ${next.number}`, `${next.number} ${next.title}`) : []),
    ],
    short: [
      ...(hasMissedStar ? hint : solutions),
      ...(question === '' ? [] : link('Interview', interview)),
      ...(next ? link('Next', `show ${next.number}`) : []),
    ],
  }
}
