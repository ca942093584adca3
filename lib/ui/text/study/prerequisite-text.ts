import type { Prerequisite } from '../../../course/track/study/prerequisites.ts'
import {
  renderEntryHeader,
  renderIndented,
  renderLinks,
  renderSection,
  type StudyRenderOptions,
} from './sections.ts'

/** Something that tasks take for granted, who has it, and how to come by it. */
export function renderPrerequisite(
  { title, from, tasks, practice, about, whoMaySkip, sources }: Prerequisite,
  pen: StudyRenderOptions,
): string[] {
  const beyond =
    tasks.length === from.length ? '' : ` and all that builds on ${from.length === 1 ? 'it' : 'them'}`
  const needed = `Needed in ${from.join(' and ')}${beyond}`
  const practised = practice.length === 0 ? '' : `practised in ${practice.join(' and ')}`
  return [
    ...renderEntryHeader(title, [needed, practised], pen),
    '',
    ...renderIndented(about, pen),
    '',
    ...renderSection('Who may skip this', whoMaySkip, pen),
    '',
    pen.paint('strong', 'What to read'),
    ...renderLinks(sources, pen),
  ]
}
