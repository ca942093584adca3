import type { Language } from '../../common/language.ts'
import { ContentError } from './content-error.ts'

/** A line that starts a language's version of some text, or ends the versions. Either version may be left out. */
const marker = /^<!-- (ts|go|end) -->$/

/** Keeps the shared text of one of the course's files, and one language's version of the rest. `file` is for errors. */
export function selectLanguage(markdown: string, language: Language, file: string): string {
  let current = 'end'
  const kept = markdown.split(/\r?\n/).filter((line, index) => {
    const [, next] = marker.exec(line) ?? []
    if (next === undefined) return current === 'end' || current === language
    if (next === current || (current === 'go' && next === 'ts'))
      throw new ContentError(file, `"${line}" on line ${index + 1} is out of order. Use ts, go and end.`)
    current = next
    return false
  })
  if (current !== 'end') throw new ContentError(file, `the last "<!-- ${current} -->" has no "<!-- end -->".`)
  return kept.join('\n')
}
