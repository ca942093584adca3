import { relative } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import stringWidth from 'string-width'
import wrapAnsi from 'wrap-ansi'
import { localizeCommands } from '../../course/launcher.ts'

export { formatDuration, formatMetric, pluralize } from '../../common/format.ts'
export { sanitize } from '../../common/sanitize.ts'

/** ASCII, and the arrows, box-drawing characters and shapes that the views use. All are one column wide. */
const narrowText = /^[ -~·«»×‖†…←-↓─-◯✓✗]*$/

/** `stringWidth` segments any text that isn't ASCII, which took a quarter of a large table's render time. */
export function measureWidth(text: string): number {
  const plain = text.includes('\u001b') ? stripVTControlCharacters(text) : text
  return narrowText.test(plain) ? plain.length : stringWidth(text)
}

/**
 * Word-wraps text that may contain ANSI styles and newlines. Long words, such as URLs, and commands in backticks
 * overflow instead of breaking, so they can be clicked or copied.
 */
export function wrap(text: string, width: number): string[] {
  const protectedText = text.replace(quotedCommand, formatInlineCommand)
  return wrapLines(protectedText, width, false).map((line) => line.replaceAll(spacePlaceholder, ' '))
}

/** Puts a blank line between paragraphs, and skips empty ones. */
export function joinParagraphs(paragraphs: string[][]): string[] {
  return paragraphs.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).slice(1)
}

/** Prevents `wrap` from breaking the text at its spaces. */
export function makeNonBreaking(text: string): string {
  return text.replaceAll(' ', spacePlaceholder)
}

/** Prevents `wrap` from separating a number from its unit. */
export function attachUnits(text: string): string {
  return text.replace(/\d (ms|s|min|h|bytes?|[kKM]i?B|hops?)\b/g, makeNonBreaking)
}

/** Prepares a suggested command for `wrap`: in the form that runs on this machine, and unbreakable. */
export function formatInlineCommand(command: string): string {
  return makeNonBreaking(localizeCommands(command))
}

const quotedCommand = /`npx workbench [^`\n]*`/g
const spacePlaceholder = '\uE001'

/** Wraps strictly to `width`, breaking words if needed and preserving the indent. */
export function hardWrap(line: string, width: number): string[] {
  const spaces = /^ */.exec(line)?.[0] ?? ''
  const isTooDeep = spaces.length > width / 2 && measureWidth(line) > width
  const indent = isTooDeep ? spaces.slice(0, width / 2) : spaces
  return wrapLines(line.trimStart(), width - indent.length, true).map((part) => indent + part)
}

/** Wraps unstyled text after spaces or commas. Much faster than `hardWrap`, unless a character is wide. */
export function wrapPlain(text: string, width: number): string[] {
  if (measureWidth(text) > [...text].length) return hardWrap(text, width)
  const max = Math.max(1, width)
  const lines = text.match(new RegExp(`.{1,${max}}(?: |$|(?<=,))|.{${max}}`, 'gmu')) ?? ['']
  return lines.map((line) => line.trimEnd())
}

/** Like `wrapPlain`, but keeps a quantity such as "1,402 bytes" on one line. */
export function wrapSentence(text: string, width: number): string[] {
  const protectedText = attachUnits(text.replace(thousandsSeparator, commaPlaceholder))
  return wrapPlain(protectedText, width).map((line) =>
    line.replaceAll(spacePlaceholder, ' ').replaceAll(commaPlaceholder, ','),
  )
}

const thousandsSeparator = /(?<=\d),(?=\d{3}(,\d{3})*[ .])/g
const commaPlaceholder = '\uE002'

function wrapLines(text: string, width: number, hard: boolean): string[] {
  // Fast path: wrap-ansi measures each word, which is several times slower.
  if (!text.includes('\n') && measureWidth(text) <= width) return [text.trim()]
  return wrapAnsi(text, Math.max(1, width), { hard })
    .split('\n')
    .map((line) => line.trimEnd())
}

/** Wraps `text` after `prefix`, with a hanging indent. */
export function wrapIndented(prefix: string, text: string, width: number): string[] {
  const indent = Math.min(measureWidth(prefix), Math.max(0, width - 10))
  const [head = '', ...rest] = wrap(text, width - indent)
  return [`${prefix}${head}`.trimEnd(), ...rest.map((line) => `${' '.repeat(indent)}${line}`)]
}

/** Truncates a line that may contain ANSI styles. `width` includes the ellipsis. */
export function truncate(line: string, width: number, ellipsis: string): string {
  if (measureWidth(line) <= width) return line
  let available = width - measureWidth(ellipsis)
  if (available < 0) return ellipsis.slice(0, width)
  let clipped = ''
  let isFull = false
  // Keep every escape sequence, so that open styles still get closed.
  for (const part of line.split(ansiStyle)) {
    if (part.startsWith('\u001b')) clipped += part
    else if (!isFull) {
      for (const { segment } of segmentGraphemes(part)) {
        available -= measureWidth(segment)
        isFull = available < 0
        clipped += isFull ? ellipsis : segment
        if (isFull) break
      }
    }
  }
  return clipped
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI sequences start with ESC
const ansiStyle = /(\u001b\[[\d;]*m)/
/** Created lazily, because construction takes 10 ms. */
let segmenter: Intl.Segmenter | undefined

export function segmentGraphemes(text: string): Intl.Segments {
  segmenter ??= new Intl.Segmenter()
  return segmenter.segment(text)
}

/** Relative to `base` if the file is inside it. */
export function formatPath(file: string, base: string): string {
  const relativePath = relative(base, file)
  return relativePath === '' || relativePath.startsWith('..') ? file : relativePath
}

export function truncateStart(path: string, width: number, ellipsis: string): string {
  return path.length <= width
    ? path
    : ellipsis + path.slice(path.length - Math.max(0, width - ellipsis.length))
}

export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - measureWidth(text)))
}

export function padStart(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - measureWidth(text))) + text
}

/** Aligns `left` and `right` to the two edges, truncating `left` if needed. */
export function justify(left: string, right: string, width: number, ellipsis: string): string {
  if (right === '') return truncate(left, width, ellipsis)
  const available = width - measureWidth(right) - 1
  if (available < 1) return truncate(right, width, ellipsis)
  return `${padEnd(truncate(left, available, ellipsis), available)} ${right}`
}

/** Joins the parts, and drops the last ones until they fit in `width` columns. */
export function joinWithin(parts: (string | false)[], separator: string, width: number): string {
  const kept = parts.filter((part) => part !== false)
  while (kept.length > 1 && measureWidth(kept.join(separator)) > width) kept.pop()
  return kept.join(separator)
}
