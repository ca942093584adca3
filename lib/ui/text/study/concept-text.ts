import type { Concept } from '../../../course/track/study/concepts.ts'
import { padEnd, wrapIndented } from '../text.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderIndented,
  renderLinks,
  type StudyRenderOptions,
} from './sections.ts'

/** A term, what it means, where that is from and which tasks use it. */
export function renderConcept({ term, tasks, text, sources }: Concept, pen: StudyRenderOptions): string[] {
  return [
    ...renderEntryHeader(term, [formatTaskNumbers(tasks)], pen),
    '',
    ...renderIndented(text, pen),
    '',
    ...renderLinks(sources, pen),
  ]
}

/** All terms, a line each, and the tasks that use them. */
export function renderConceptList(
  concepts: readonly Concept[],
  { width, paint }: StudyRenderOptions,
): string[] {
  const widest = Math.max(...concepts.map(({ term }) => term.length))
  return concepts.flatMap(({ term, tasks }) =>
    wrapIndented(`${paint('strong', padEnd(term, widest))}  `, tasks.join(', '), width),
  )
}
