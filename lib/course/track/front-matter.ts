import { ContentError } from './content-error.ts'

export type FrontMatter = { fields: Map<string, string>; body: string }

/** Rejects fields that aren't in `allowed`, to catch typos. `file` is only used in errors. */
export function parseFrontMatter(text: string, file: string, allowed: readonly string[]): FrontMatter {
  const lines = text.replaceAll('\r\n', '\n').split('\n')
  const end = lines.indexOf('---', 1)
  if (lines[0] !== '---' || end === -1)
    throw new ContentError('no-front-matter', file, 'expected front matter between two "---" lines.')
  const fields = new Map<string, string>()
  for (const [index, line] of lines.slice(1, end).entries()) {
    const location = `${file}:${index + 2}`
    if (line.trim() === '') continue
    const colon = line.indexOf(':')
    const name = line.slice(0, colon).trim()
    const value = line.slice(colon + 1).trim()
    if (colon === -1 || value === '')
      throw new ContentError('invalid-field', location, `expected "name: value", got "${line}".`)
    if (!allowed.includes(name))
      throw new ContentError(
        'unknown-field',
        location,
        `unknown field "${name}". Use: ${allowed.join(', ')}.`,
      )
    if (fields.has(name)) throw new ContentError('duplicate', location, `duplicate field "${name}".`)
    fields.set(name, value)
  }
  const body = lines
    .slice(end + 1)
    .join('\n')
    .trim()
  if (body === '') throw new ContentError('empty', file, 'no text after the front matter.')
  return { fields, body }
}

export function requireField({ fields }: FrontMatter, name: string, file: string): string {
  const value = fields.get(name)
  if (value === undefined) throw new ContentError('missing', file, `missing field "${name}".`)
  return value
}
