import { type Language, languages } from '../../common/language.ts'
import { ContentError } from '../track/content-error.ts'
import { withDependents } from '../track/dependencies.ts'
import { allTasks, type Track } from '../track/load.ts'
import type { Task } from '../track/task.ts'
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

/** An entry with a Language is left out unless one of its first tasks is in that language. */
export function loadPrerequisites(
  root: string,
  track: Track,
  findLanguage: (task: Task) => Language = () => 'ts',
): Prerequisite[] {
  const entries = readStudyFile(root, 'prerequisites.md', {
    fields: ['from'],
    optional: ['practice', 'language'],
    sections: ['When to skip this', 'What to read'],
  })
  return entries.flatMap(({ title, location, fields, text, sections }) => {
    const from = parseTaskNumbers(requireFragment(fields, 'from'), track)
    const practice = fields.get('practice')
    if (text.text === '') throw new ContentError(location, `"${title}" has no description.`)
    const language = fields.get('language')
    if (language && !languages.some((known) => known === language.text))
      throw new ContentError(language.location, `expected one of ${languages.join(', ')}.`)
    const firstTasks = allTasks(track).filter(({ number }) => from.includes(number))
    if (language && !firstTasks.some((task) => findLanguage(task) === language.text)) return []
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
