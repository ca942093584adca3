import type { Track } from '../load.ts'
import { requireFragment, type StudyEntry } from './entries.ts'
import { normalizeTerm } from './normalize-term.ts'
import { parseLinks, parseNames, parseTaskNumbers, type SourceLink } from './references.ts'
import { readStudyFile } from './study-file.ts'

/** A term of the field. Its text is Markdown. */
export type Concept = {
  term: string
  /** Other words that it is looked up by, such as an abbreviation; often none. */
  also: string[]
  /** Numbers of the tasks that use it. */
  tasks: string[]
  text: string
  sources: SourceLink[]
}

export function loadConcepts(root: string, track: Track): Concept[] {
  const form = { fields: ['tasks'], optional: ['also'], sections: [] }
  const { entries, file } = readStudyFile(root, 'concepts.md', form)
  const concepts = entries.map((entry) => {
    const also = entry.fields.get('also')
    return {
      term: entry.title,
      also: also === undefined ? [] : parseNames(also),
      tasks: parseTaskNumbers(requireFragment(entry.fields, 'tasks'), file, track),
      ...textAndSources(entry, file),
    }
  })
  const taken = new Set<string>()
  for (const [index, { term, also }] of concepts.entries()) {
    for (const name of [term, ...also]) {
      if (taken.has(normalizeTerm(name))) throw new Error(sameTerm(`${file}:${entries[index]?.line}`, name))
      taken.add(normalizeTerm(name))
    }
  }
  return concepts
}

/** The last lines of an entry say where it is from. */
function textAndSources(
  { title, line, text }: StudyEntry,
  file: string,
): { text: string; sources: SourceLink[] } {
  const lines = text.text.split('\n')
  const sources = lines.filter((one) => one.startsWith(sourceMark))
  const body = lines
    .filter((one) => !one.startsWith(sourceMark))
    .join('\n')
    .trim()
  if (sources.length === 0) throw new Error(noSource(`${file}:${line}`, title))
  if (body === '') throw new Error(noText(`${file}:${line}`, title))
  const items = sources.map((one) => `- ${one.slice(sourceMark.length).trim()}`).join('\n')
  return { text: body, sources: parseLinks({ text: items, line }, file) }
}

const sourceMark = 'Source:'
const noSource = (at: string, term: string) => `${at}: "${term}" has no line "Source: [text](address)".`
const noText = (at: string, term: string) => `${at}: "${term}" says nothing.`
const sameTerm = (at: string, term: string) =>
  `${at}: "${term}" is another way to write a term that is there.`
