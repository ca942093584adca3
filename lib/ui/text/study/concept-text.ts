import type { Concept } from '../../../course/study/concepts.ts'
import { padEnd, wrapIndented } from '../../format/text.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderIndented,
  renderLinks,
  type StudyRenderOptions,
} from '../course/study-entries.ts'

export function renderConcept({ term, tasks, text, sources }: Concept, style: StudyRenderOptions): string[] {
  return [
    ...renderEntryHeader(term, [formatTaskNumbers(tasks)], style),
    '',
    ...renderIndented(text, style),
    '',
    ...renderLinks(sources, style),
  ]
}

export function renderConceptList(
  concepts: readonly Concept[],
  { width, paint }: StudyRenderOptions,
): string[] {
  const termWidth = Math.max(...concepts.map(({ term }) => term.length))
  return concepts.flatMap(({ term, tasks }) =>
    wrapIndented(`${paint('strong', padEnd(term, termWidth))}  `, tasks.join(', '), width),
  )
}
