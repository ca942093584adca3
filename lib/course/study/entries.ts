import { takeWhile } from 'es-toolkit/array'
import { ContentError } from '../track/content-error.ts'

/** `location` is the `file:line` where the fragment starts. */
export type TextFragment = { text: string; location: string }

/** The text under a heading. `lines` omits blank lines. */
export type StudyPassage = TextFragment & { lines: TextFragment[] }

/** A `## ` heading followed by a list of `- Name: value` fields, text, and `### ` sections. */
export type StudyEntry = {
  title: string
  location: string
  fields: Map<string, TextFragment>
  text: StudyPassage
  sections: Map<string, StudyPassage>
}

/** `fields` and `sections` are required. `optional` and `optionalSections` list the only others allowed. */
export type EntrySchema = {
  fields: readonly string[]
  optional?: readonly string[]
  sections: readonly string[]
  optionalSections?: readonly string[]
}

/** A heading, and the lines up to the next one. `level` counts its "#" signs. */
type Block = { level: number; title: string; heading: TextFragment; lines: TextFragment[] }

/** Parses a study file, ignoring any introduction before the first entry. `file` is only used in errors. */
export function parseEntries(source: string, file: string, schema: EntrySchema): StudyEntry[] {
  const entries: StudyEntry[] = []
  for (const block of splitAtHeadings(source, file)) {
    const { level, title, heading } = block
    const entry = entries.at(-1)
    if (level === 2) {
      if (entries.some((other) => other.title === title)) throw duplicateError(heading.location, title)
      entries.push(parseEntry(block, schema))
    } else if (entry && level === 3) addSection(entry, block, schema)
    else if (entry) throw new ContentError(heading.location, `unexpected heading "${heading.text}".`)
  }
  if (entries.length === 0) throw new ContentError(file, 'expected at least one "## " heading.')
  for (const entry of entries) assertComplete(entry, schema)
  return entries
}

export function requireFragment<Fragment>(fragments: Map<string, Fragment>, name: string): Fragment {
  const fragment = fragments.get(name)
  if (fragment === undefined) throw new Error(`The schema doesn't require "${name}".`)
  return fragment
}

function splitAtHeadings(source: string, file: string): Block[] {
  const blocks: Block[] = []
  let codeBlockStart: string | undefined
  for (const [index, text] of source.split(/\r?\n/).entries()) {
    const line = { text, location: `${file}:${index + 1}` }
    if (text.startsWith('```')) codeBlockStart = codeBlockStart ? undefined : line.location
    const [, hashes, title = ''] = /^(#+)\s+(\S.*?)\s*$/.exec(text) ?? []
    if (hashes && !codeBlockStart) blocks.push({ level: hashes.length, title, heading: line, lines: [] })
    else blocks.at(-1)?.lines.push(line)
  }
  if (codeBlockStart) throw new ContentError(codeBlockStart, 'this code block is never closed.')
  return blocks
}

function parseEntry({ title, heading: { location }, lines }: Block, schema: EntrySchema): StudyEntry {
  const header = takeWhile(lines, ({ text }) => isField(text) || text.trim() === '')
  const text = toPassage(lines.slice(header.length), location)
  const entry: StudyEntry = { title, location, fields: new Map(), text, sections: new Map() }
  for (const line of header) if (isField(line.text)) addField(entry, line, schema)
  return entry
}

function addSection({ sections }: StudyEntry, { title, heading, lines }: Block, schema: EntrySchema): void {
  assertAllowed('section', title, [...schema.sections, ...(schema.optionalSections ?? [])], heading.location)
  if (sections.has(title)) throw duplicateError(heading.location, title)
  sections.set(title, toPassage(lines, heading.location))
}

function toPassage(lines: TextFragment[], location: string): StudyPassage {
  const text = lines.map((line) => line.text).join('\n')
  return { text: text.trim(), location, lines: lines.filter((line) => line.text.trim() !== '') }
}

function isField(line: string): boolean {
  return /^- [a-z]+:/i.test(line)
}

function addField({ fields }: StudyEntry, { text, location }: TextFragment, schema: EntrySchema): void {
  const colon = text.indexOf(':')
  const name = text.slice('- '.length, colon).toLowerCase()
  const value = text.slice(colon + 1).trim()
  assertAllowed('field', name, [...schema.fields, ...(schema.optional ?? [])], location)
  if (fields.has(name)) throw duplicateError(location, name)
  if (value === '') throw new ContentError(location, `"${name}" is empty.`)
  fields.set(name, { text: value, location })
}

function assertAllowed(kind: string, name: string, allowed: readonly string[], location: string): void {
  if (allowed.includes(name)) return
  const message = `unknown ${kind} "${name}". Allowed: ${allowed.join(', ') || 'none'}.`
  throw new ContentError(location, message)
}

function assertComplete({ title, location, fields, sections }: StudyEntry, schema: EntrySchema): void {
  const missing =
    schema.fields.find((name) => !fields.has(name)) ?? schema.sections.find((name) => !sections.has(name))
  if (missing) throw new ContentError(location, `"${title}" is missing "${missing}".`)
  for (const [name, { text, location }] of sections)
    if (text === '') throw new ContentError(location, `"${name}" is empty.`)
}

const duplicateError = (location: string, name: string) =>
  new ContentError(location, `"${name}" appears twice.`)
