import type { Prerequisite } from '../../../course/study/prerequisites.ts'
import {
  renderEntryHeader,
  renderIndented,
  renderLinks,
  renderSection,
  type StudyRenderOptions,
} from '../course/study-entries.ts'

export function renderPrerequisite(
  { title, from, tasks, practice, about, whoMaySkip, sources }: Prerequisite,
  style: StudyRenderOptions,
): string[] {
  const dependents =
    tasks.length === from.length ? '' : ` and tasks that build on ${from.length === 1 ? 'it' : 'them'}`
  const needed = `Needed in ${from.join(' and ')}${dependents}`
  const practiced = practice.length === 0 ? '' : `practiced in ${practice.join(' and ')}`
  return [
    ...renderEntryHeader(title, [needed, practiced], style),
    '',
    ...renderIndented(about, style),
    '',
    ...renderSection('When to skip this', whoMaySkip, style),
    '',
    style.paint('strong', 'What to read'),
    ...renderLinks(sources, style),
  ]
}
