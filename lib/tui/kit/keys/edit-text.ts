import { segmentGraphemes } from '../../../render/format/text.ts'
import type { KeyName } from './key-table.ts'

/** The content of a text field. `cursor` is an index into `text`, and never falls inside a grapheme. */
export type EditableText = { text: string; cursor: number }

export const emptyText: EditableText = { text: '', cursor: 0 }

/** Applies an editing key, as readline does. Any other key changes nothing. */
export function editText(field: EditableText, key: KeyName): EditableText {
  const { text, cursor } = field
  const graphemes = segmentGraphemes(text)
  const previous = graphemes.containing(cursor - 1)?.index ?? 0
  const next = cursor + (graphemes.containing(cursor)?.segment.length ?? 0)
  switch (key) {
    case 'left':
    case 'ctrl-b':
      return { text, cursor: previous }
    case 'right':
    case 'ctrl-f':
      return { text, cursor: next }
    case 'home':
    case 'ctrl-a':
      return { text, cursor: 0 }
    case 'end':
    case 'ctrl-e':
      return { text, cursor: text.length }
    case 'backspace':
      return replaceRange(text, previous, cursor)
    case 'delete':
    case 'ctrl-d':
      return replaceRange(text, cursor, next)
    case 'ctrl-w':
      return replaceRange(text, findWordStart(field), cursor)
    case 'ctrl-u':
      return replaceRange(text, 0, cursor)
    case 'ctrl-k':
      return replaceRange(text, cursor, text.length)
    default:
      return field
  }
}

export function insertText({ text, cursor }: EditableText, inserted: string): EditableText {
  return replaceRange(text, cursor, cursor, inserted)
}

function replaceRange(old: string, start: number, end: number, inserted = ''): EditableText {
  const text = old.slice(0, start) + inserted + old.slice(end)
  // The characters on both sides of the cursor may now form one grapheme.
  const last = segmentGraphemes(text).containing(start + inserted.length - 1)
  return { text, cursor: last ? last.index + last.segment.length : 0 }
}

/** JSON has no spaces, so punctuation ends a word too. */
function findWordStart({ text, cursor }: EditableText): number {
  const before = [...segmentGraphemes(text.slice(0, cursor))]
  const isInWord = ({ segment }: Intl.SegmentData): boolean => /^[\p{L}\p{N}_]/u.test(segment)
  const wordEnd = before.findLastIndex(isInWord)
  const separator = before.findLastIndex((grapheme, index) => index < wordEnd && !isInWord(grapheme))
  return before[separator + 1]?.index ?? 0
}
