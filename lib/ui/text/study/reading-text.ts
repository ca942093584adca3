import type { ReadingItem } from '../../../course/study/reading.ts'
import {
  formatTaskNumbers,
  renderEntryHeader,
  renderIndented,
  renderSection,
  type StudyRenderOptions,
} from '../course/study-entries.ts'

export function renderReading(
  { title, by, year, url, tasks, about, lookFor }: ReadingItem,
  style: StudyRenderOptions,
): string[] {
  return [
    ...renderEntryHeader(title, [`${by}, ${year}`, formatTaskNumbers(tasks)], style),
    style.paint('accent', url),
    ...(about === '' ? [] : ['', ...renderIndented(about, style)]),
    '',
    ...renderSection('What to look for', lookFor, style),
  ]
}
