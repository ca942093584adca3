import type { SourceLink } from '../../../course/track/study/references.ts'
import type { MarkdownRenderer } from '../markdown.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrap, wrapIndented } from '../text.ts'

/** What the study texts are written with. */
export type StudyRenderOptions = RenderOptions & { render: MarkdownRenderer }

/** The title of an entry, and below it what it belongs to. */
export function renderEntryHeader(
  title: string,
  belongsTo: string[],
  { width, paint, symbols }: StudyRenderOptions,
): string[] {
  const below = wrap(belongsTo.filter((part) => part !== '').join(symbols.separator), width)
  return [...wrap(paint('title', title), width), ...below.map((line) => paint('quiet', line))]
}

/** "Tasks 2.1, 2.2" */
export function formatTaskNumbers(tasks: readonly string[]): string {
  return `${tasks.length === 1 ? 'Task' : 'Tasks'} ${tasks.join(', ')}`
}

/** Markdown under a heading of its own, set in. */
export function renderSection(heading: string, markdown: string, pen: StudyRenderOptions): string[] {
  return [pen.paint('strong', heading), ...renderIndented(markdown, pen)]
}

/** Plain text under a heading of its own, set in. */
export function renderPlainSection(
  heading: string,
  text: string,
  { width, paint }: StudyRenderOptions,
): string[] {
  return [paint('strong', heading), ...wrap(text, width - indent.length).map((line) => `${indent}${line}`)]
}

/** Markdown, set in. */
export function renderIndented(
  markdown: string,
  { width, paint, symbols, render }: StudyRenderOptions,
): string[] {
  return render(markdown, { width: width - indent.length, paint, symbols }).map((line) =>
    line === '' ? '' : `${indent}${line}`,
  )
}

/** Addresses stay whole, so that they can be opened: a terminal wraps them by itself. */
export function renderLinks(
  links: readonly SourceLink[],
  { width, paint, symbols }: StudyRenderOptions,
): string[] {
  const [first, next] =
    symbols.bullet === '' ? [indent, indent] : [`${indent}${symbols.bullet} `, `${indent}  `]
  return links.flatMap(({ text, url }) => [
    ...wrapIndented(first, text, width),
    `${next}${paint('accent', url)}`,
  ])
}

const indent = '  '
