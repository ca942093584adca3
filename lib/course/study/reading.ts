import { ContentError } from '../track/content-error.ts'
import type { Track } from '../track/load.ts'
import { requireFragment } from './entries.ts'
import { parseTaskNumbers, parseUrl } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** `by` lists the authors. The text fields are Markdown. `about` may be empty. */
export type ReadingItem = {
  title: string
  by: string
  year: number
  url: string
  /** Numbers of the related tasks. */
  tasks: string[]
  about: string
  lookFor: string
}

export function loadReadingList(root: string, track: Track): ReadingItem[] {
  const entries = readStudyFile(root, 'reading.md', {
    fields: ['by', 'year', 'url', 'tasks'],
    sections: ['What to look for'],
  })
  return entries.map(({ title, fields, text, sections }) => {
    const year = requireFragment(fields, 'year')
    if (!/^\d{4}$/.test(year.text)) throw new ContentError(year.location, `invalid year "${year.text}".`)
    return {
      title,
      by: requireFragment(fields, 'by').text,
      year: Number(year.text),
      url: parseUrl(requireFragment(fields, 'url')),
      tasks: parseTaskNumbers(requireFragment(fields, 'tasks'), track),
      about: text.text,
      lookFor: requireFragment(sections, 'What to look for').text,
    }
  })
}
