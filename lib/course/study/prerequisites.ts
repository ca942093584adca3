import { ContentError } from '../track/content-error.ts'
import { withDependents } from '../track/dependencies.ts'
import { allTasks, type Track } from '../track/load.ts'
import { requireFragment } from './entries.ts'
import { parseLinks, parseTaskNumbers, type SourceLink } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** Background knowledge that tasks assume. Tasks are listed by number, and text fields are Markdown. */
export type Prerequisite = {
  title: string
  /** The first tasks that require it. */
  from: string[]
  /** The `from` tasks and their dependents. */
  tasks: string[]
  /** Tasks that teach it. */
  practice: string[]
  about: string
  whoMaySkip: string
  sources: SourceLink[]
}

export function loadPrerequisites(root: string, track: Track): Prerequisite[] {
  const entries = readStudyFile(root, 'prerequisites.md', {
    fields: ['from'],
    optional: ['practice'],
    sections: ['When to skip this', 'What to read'],
  })
  return entries.map(({ title, location, fields, text, sections }) => {
    const from = parseTaskNumbers(requireFragment(fields, 'from'), track)
    const practice = fields.get('practice')
    if (text.text === '') throw new ContentError(location, `"${title}" has no description.`)
    return {
      title,
      from,
      tasks: withDependents(from, allTasks(track)),
      practice: practice === undefined ? [] : parseTaskNumbers(practice, track),
      about: text.text,
      whoMaySkip: requireFragment(sections, 'When to skip this').text,
      sources: parseLinks(requireFragment(sections, 'What to read').lines),
    }
  })
}
