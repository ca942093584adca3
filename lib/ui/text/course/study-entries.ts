import type { SourceLink } from '../../../course/study/references.ts'
import type { MarkdownRenderer } from '../../format/markdown.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrap, wrapIndented } from '../../format/text.ts'

export type StudyRenderOptions = RenderOptions & { render: MarkdownRenderer }

export function renderEntryHeader(
  title: string,
  tags: string[],
  { width, paint, symbols }: StudyRenderOptions,
): string[] {
  const subtitle = wrap(tags.filter((part) => part !== '').join(symbols.separator), width)
  return [
    ...wrap(title, width).map((line) => paint('title', line)),
    ...subtitle.map((line) => paint('quiet', line)),
  ]
}

/** "Tasks 2.1, 2.2" */
export function formatTaskNumbers(tasks: readonly string[]): string {
  return `${tasks.length === 1 ? 'Task' : 'Tasks'} ${tasks.join(', ')}`
}

export function renderSection(heading: string, markdown: string, style: StudyRenderOptions): string[] {
  return [style.paint('strong', heading), ...renderIndented(markdown, style)]
}

export function renderPlainSection(heading: string, text: string, { width, paint }: RenderOptions): string[] {
  return [paint('strong', heading), ...wrap(text, width - indent.length).map((line) => `${indent}${line}`)]
}

export function renderIndented(
  markdown: string,
  { width, paint, symbols, render }: StudyRenderOptions,
): string[] {
  return render(markdown, { width: width - indent.length, paint, symbols }).map((line) =>
    line === '' ? '' : `${indent}${line}`,
  )
}

/** URLs are never wrapped, so they stay clickable. */
export function renderLinks(
  links: readonly SourceLink[],
  { width, paint, symbols }: StudyRenderOptions,
): string[] {
  return links.flatMap(({ text, url }) => [
    ...wrapIndented(`${indent}${symbols.bullet} `, text, width),
    `${indent}  ${paint('accent', url)}`,
  ])
}

const indent = '  '
