import type { ReadingItem } from '../../../course/track/study/reading.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderIndented,
  renderSection,
  type StudyRenderOptions,
} from './sections.ts'

/** A work, where it is, and what to look for in it. */
export function renderReading(
  { title, by, year, url, tasks, about, lookFor }: ReadingItem,
  pen: StudyRenderOptions,
): string[] {
  return [
    ...renderEntryHeader(title, [`${by}, ${year}`, formatTaskNumbers(tasks)], pen),
    pen.paint('accent', url),
    ...(about === '' ? [] : ['', ...renderIndented(about, pen)]),
    '',
    ...renderSection('What to look for', lookFor, pen),
  ]
}
