import { ContentError } from '../track/content-error.ts'
import type { Track } from '../track/load.ts'
import { requireFragment, type StudyEntry } from './entries.ts'
import { normalizeTerm } from './normalize-term.ts'
import { parseLinks, parseNames, parseTaskNumbers, type SourceLink } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** A glossary entry. `text` is Markdown. */
export type Concept = {
  term: string
  /** Aliases, such as abbreviations. */
  also: string[]
  /** Numbers of the tasks that use it. */
  tasks: string[]
  text: string
  sources: SourceLink[]
}

export function loadConcepts(root: string, track: Track): Concept[] {
  const schema = { fields: ['tasks'], optional: ['also'], sections: [] }
  const entries = readStudyFile(root, 'concepts.md', schema)
  const seen = new Set<string>()
  return entries.map((entry) => {
    const aliases = entry.fields.get('also')
    const also = aliases === undefined ? [] : parseNames(aliases)
    for (const name of [entry.title, ...also]) {
      if (seen.has(normalizeTerm(name))) throw new ContentError(entry.location, `duplicate term "${name}".`)
      seen.add(normalizeTerm(name))
    }
    const tasks = parseTaskNumbers(requireFragment(entry.fields, 'tasks'), track)
    return { term: entry.title, also, tasks, ...splitSources(entry) }
  })
}

function splitSources({ title, location, text }: StudyEntry): { text: string; sources: SourceLink[] } {
  const lines = text.text.split('\n')
  const sources = text.lines.filter((line) => line.text.startsWith(sourcePrefix))
  const body = lines
    .filter((line) => !line.startsWith(sourcePrefix))
    .join('\n')
    .trim()
  if (sources.length === 0) throw new ContentError(location, `"${title}" needs a "Source: [text](url)" line.`)
  if (body === '') throw new ContentError(location, `"${title}" has no definition.`)
  const items = sources.map((line) => ({ ...line, text: `- ${line.text.slice(sourcePrefix.length).trim()}` }))
  return { text: body, sources: parseLinks(items) }
}

const sourcePrefix = 'Source:'
