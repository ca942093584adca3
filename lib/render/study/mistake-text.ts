import { dropRightWhile, dropWhile } from 'es-toolkit/array'
import { type DiffHunk, type DiffLine, hasRemovedLines } from '../../course/study/program-diff.ts'
import type { Task } from '../../course/track/task.ts'
import type { KnownMistake } from '../../rules/grader/known-mistakes.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { padEnd, wrap, wrapIndented } from '../format/text.ts'
import { formatMistakeCommand } from '../wording/commands.ts'
import { renderEntryHeader, renderSection, type StudyRenderOptions } from './study-entries.ts'

export function renderMistake(mistake: KnownMistake, style: StudyRenderOptions): string[] {
  const { task, tasks, slug, title, whyItMatters, diff } = mistake
  return [
    ...renderEntryHeader(
      title,
      [slug, tasks.length > 1 ? `Tasks ${tasks.join(', ')}` : `Task ${task.number} ${task.title}`],
      style,
    ),
    ...(diff ? wrap(`The code below shows how to solve task ${task.number}.`, style.width) : []),
    ...renderLanguageNote(mistake, style),
    ...(mistake.hasChallenge
      ? renderSuggestedCommand(
          'Break it first:',
          `npx workbench play ${task.number} --challenge ${slug}`,
          style,
        )
      : []),
    '',
    ...renderCauseAndFix(mistake, style),
    ...(diff === undefined ? [] : renderDiff(diff, style)),
    ...(whyItMatters === undefined ? [] : renderSection('Why it matters in production', whyItMatters, style)),
    '',
    ...renderSuggestedCommand('See it fail:', `${formatMistakeCommand(slug)} --run`, style),
  ]
}

function renderLanguageNote({ language, hasChallenge }: KnownMistake, { width }: RenderOptions): string[] {
  if (language === 'ts') return []
  return wrap(`The example that you can run${hasChallenge ? ' or break' : ''} is in TypeScript.`, width)
}

export function renderCauseAndFix({ cause, fix }: KnownMistake, { width, paint }: RenderOptions): string[] {
  const indent = (text: string) => wrap(text, width - 2).map((line) => `  ${line}`)
  return [paint('strong', 'Cause'), ...indent(cause), paint('strong', 'Fix'), ...indent(fix)]
}

function renderDiff(hunks: DiffHunk[], style: RenderOptions): string[] {
  const { width, paint, symbols } = style
  const heading = hasRemovedLines(hunks)
    ? 'Wrong lines (-) and right lines (+)'
    : 'The code, with its missing lines (+)'
  const isBlank = ({ code }: DiffLine) => code === ''
  return [
    ...wrap(paint('strong', heading), width),
    ...hunks.flatMap((hunk, index) => [
      ...(index === 0 ? [] : [paint('quiet', `    ${symbols.ellipsis}`)]),
      ...dropRightWhile(dropWhile(hunk, isBlank), isBlank).flatMap((line) => renderDiffLine(line, style)),
    ]),
  ]
}

const diffStyles = {
  removed: { glyph: '-', tone: 'bad' },
  added: { glyph: '+', tone: 'good' },
  unchanged: { glyph: ' ', tone: 'quiet' },
} as const

/** Every row of a wrapped line gets the glyph, so that the diff is readable without color. */
function renderDiffLine({ kind, code }: DiffLine, { width, paint }: RenderOptions): string[] {
  const { glyph, tone } = diffStyles[kind]
  const text = code.trimStart()
  const prefix = ` ${glyph}${' '.repeat(code.length - text.length)}`
  const continued = `${prefix}  `
  const rows = prefix.length + text.length <= width ? [text] : wrap(text, width - continued.length)
  return rows.map((row, index) => paint(tone, `${index === 0 ? prefix : continued}${row}`.trimEnd()))
}

export function renderTopMistakes(
  mistakes: readonly KnownMistake[],
  { width, paint }: RenderOptions,
): string[] {
  return [
    ...wrap(paint('title', `The ${mistakes.length} mistakes that matter most`), width),
    ...mistakes.flatMap(({ title, slug, task, cause }, index) => [
      '',
      ...wrapIndented(`${index + 1}. `, `${paint('strong', title)} (${slug}, task ${task.number})`, width),
      ...wrapIndented('   ', cause, width),
    ]),
  ]
}

/** Groups the mistakes by task. */
export function renderMistakeList(mistakes: readonly KnownMistake[], style: StudyRenderOptions): string[] {
  return [
    ...wrap(style.paint('title', `All ${mistakes.length} mistakes that the graders recognize`), style.width),
    ...mistakes.flatMap((mistake, index) => [
      ...(mistakes[index - 1]?.task === mistake.task ? [] : ['', ...renderTaskHeading(mistake.task, style)]),
      ...renderListItem(mistake, style),
    ]),
  ]
}

function renderTaskHeading({ number, title }: Task, { width, paint }: StudyRenderOptions): string[] {
  return wrap(paint('strong', `${number} ${title}`), width)
}

/** Aligns titles in a column when there is space. */
function renderListItem({ slug, title }: KnownMistake, { width, paint }: StudyRenderOptions): string[] {
  const name = `  ${padEnd(slug, slugWidth)}  `
  const fits = width >= 80 && name.length + title.length <= width
  return wrapIndented(`  ${paint('accent', slug)}${fits ? name.slice(2 + slug.length) : '  '}`, title, width)
}

/** Wide enough for nearly all slugs. */
const slugWidth = 20

/** Printed above the report for a mistake's example program. */
export function renderExampleNotice(
  { task, slug, title, language, program }: KnownMistake,
  { width, paint }: RenderOptions,
): string[] {
  const example = language === 'go' ? 'a TypeScript example' : 'an example'
  return [
    ...wrap(
      `This is not your program, but ${example} for task ${task.number} that makes the mistake "${title}" (${slug}):`,
      width,
    ),
    `  ${paint('accent', program)}`,
  ]
}
