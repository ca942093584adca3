import { ContentError } from '../content-error.ts'
import type { Track } from '../load.ts'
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
  const { entries, file } = readStudyFile(root, 'concepts.md', schema)
  const concepts = entries.map((entry) => {
    const also = entry.fields.get('also')
    return {
      term: entry.title,
      also: also === undefined ? [] : parseNames(also),
      tasks: parseTaskNumbers(requireFragment(entry.fields, 'tasks'), file, track),
      ...splitSources(entry, file),
    }
  })
  const seen = new Set<string>()
  for (const [index, { term, also }] of concepts.entries()) {
    for (const name of [term, ...also]) {
      if (seen.has(normalizeTerm(name)))
        throw new ContentError('duplicate', `${file}:${entries[index]?.line}`, `duplicate term "${name}".`)
      seen.add(normalizeTerm(name))
    }
  }
  return concepts
}

function splitSources(
  { title, line, text }: StudyEntry,
  file: string,
): { text: string; sources: SourceLink[] } {
  const lines = text.text.split('\n')
  const sources = lines.filter((line) => line.startsWith(sourcePrefix))
  const body = lines
    .filter((line) => !line.startsWith(sourcePrefix))
    .join('\n')
    .trim()
  if (sources.length === 0)
    throw new ContentError('no-source', `${file}:${line}`, `"${title}" needs a "Source: [text](url)" line.`)
  if (body === '') throw new ContentError('empty', `${file}:${line}`, `"${title}" has no definition.`)
  const items = sources.map((line) => `- ${line.slice(sourcePrefix.length).trim()}`).join('\n')
  return { text: body, sources: parseLinks({ text: items, line }, file) }
}

const sourcePrefix = 'Source:'
