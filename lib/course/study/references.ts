import { ContentError } from '../track/content-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import type { TextFragment } from './entries.ts'

export type SourceLink = { text: string; url: string }

/** Parses a list such as "2.1, 2.2" and checks that each task exists. */
export function parseTaskNumbers(fragment: TextFragment, track: Track): string[] {
  const numbers = parseNames(fragment)
  const tasks = allTasks(track)
  for (const number of numbers) {
    if (!tasks.some((task) => task.number === number))
      throw new ContentError(fragment.location, `unknown task "${number}".`)
  }
  return numbers
}

export function parseNames({ text }: TextFragment): string[] {
  return text.split(',').map((name) => name.trim())
}

/** Parses a Markdown list with one link per item. */
export function parseLinks(lines: TextFragment[]): SourceLink[] {
  return lines.map(({ text: item, location }) => {
    const match = /^- \[([^\]]+)\]\((\S+)\)$/.exec(item.trim())
    if (match === null) throw new ContentError(location, `expected "- [text](url)", got "${item}".`)
    return { text: String(match[1]), url: parseUrl({ text: String(match[2]), location }) }
  })
}

export function parseUrl({ text, location }: TextFragment): string {
  if (!URL.canParse(text) || !/^https?:$/.test(new URL(text).protocol))
    throw new ContentError(location, `"${text}" isn't an HTTP(S) URL.`)
  return text
}
