// Fits printed values into a number of columns. A plain cut would make values that differ in the lost part look equal.

import { formatChecksum } from './checksum.ts'

const string = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`
const checksum = '#[0-9a-z]{4}'
/** A JSON string, with its checksum if it was shortened. */
export const printedStrings = new RegExp(`${string}(?:${checksum})?`, 'g')
const printedScalars = new RegExp(String.raw`${printedStrings.source}|\d[\d.]*(?:e[-+]\d+)?`, 'g')
const shortenedValue = new RegExp(String.raw`^(${string}|[[{].*[\]}])(${checksum})$`)
const anyChecksum = new RegExp(String.raw`(?:…|\.\.\.).*${checksum}`)
/** Such as a field name, which a checksum would only obscure. */
const plainWord = /^"\w{0,22}"$/
/** The units that a cut mustn't split. */
const characters = /\\ud[89ab]..\\ud[c-f]..|\\u[0-9a-f]{4}|\\.|./gsu
const wideCharacters = /[\p{Emoji_Presentation}\u2329\u232a\u2630-\u2637\u268a-\u268f\u2e80-\uffff]/gu

/** Any less leaves little to recognize a string by. */
const minStringWidth = 14

/** Never less than the columns that escaped text takes. The exact `measureWidth` is too slow to load at startup. */
export const estimateWidth = (text: string) => text.replace(wideCharacters, '..').length

const fits = (text: string, width: number) => text.length <= width && estimateWidth(text) <= width

export const hasChecksum = (text: string) => text.includes('#') && anyChecksum.test(text)

/** A value's start, its end, and a checksum that is the same at every width: `"user:pro…:17"#k3f9`. */
export function abbreviateValue(printed: string, width: number, ellipsis = '…'): string {
  if (fits(printed, width)) return printed
  const [, text = printed, suffix = formatChecksum(unquote(printed))] = shortenedValue.exec(printed) ?? []
  const room = width - suffix.length - ellipsis.length
  if (room < 0) return (width < suffix.length ? ellipsis : suffix).slice(0, Math.max(0, width))
  let tail = takeEnd(text, Math.floor(room * 0.4))
  let head = takeStart(text, room - estimateWidth(tail))
  // In a list, a part of a number would read as another value.
  if (/[\d.]/.test(text.charAt(head.length))) head = head.replace(/(?<=[,:[] ?)-?[\d.]+$/, '')
  if (/[-\d.]/.test(text.at(-tail.length - 1) ?? '')) tail = tail.replace(/^[\d.]+(?=[,\]}])/, '')
  // An earlier gap merges with this one.
  return head.replace(/(…|\.{3}).*/, '') + ellipsis + tail.replace(/.*(…|\.{3})/, '') + suffix
}

/** Fits an unstyled line that quotes values. Long strings give way first, and then it's cut between two values. */
export function abbreviateLine(line: string, width: number, ellipsis = '…'): string {
  if (fits(line, width)) return line
  // A line can have far more strings than could ever be shown.
  const strings = (line.match(printedStrings) ?? []).slice(0, width).filter((value) => !plainWord.test(value))
  const limit = pickStringWidth(strings.map(estimateWidth), estimateWidth(line) - width, width)
  const shortened = new Map(strings.map((value) => [value, abbreviateValue(value, limit, ellipsis)]))
  const text = line.replace(printedStrings, (value) => shortened.get(value) ?? value)
  if (fits(text, width)) return text
  let end = takeStart(text, width - ellipsis.length).length
  for (const { 0: value, index } of text.matchAll(printedScalars)) {
    if (index >= end) break
    if (index + value.length > end) end = index
  }
  return text.slice(0, end) + ellipsis.slice(0, Math.max(0, width))
}

/** The widest that strings may be for a line to lose `excess` columns. If it must be cut anyway, they stay readable. */
function pickStringWidth(widths: number[], excess: number, lineWidth: number): number {
  // In a tiny label, such as "lacks #k3f9", a bare checksum is better than nothing.
  const min = lineWidth < 1.5 * minStringWidth ? '#k3f9'.length : minStringWidth
  for (let limit = lineWidth; limit >= min; limit--)
    if (widths.reduce((saved, own) => saved + Math.max(0, own - limit), 0) >= excess) return limit
  return Math.max(minStringWidth, lineWidth >> 1)
}

/** Drops the dots that scenarios pad a string with: `"value 7..."#k3f9`. */
export function abbreviatePadding(printed: string): string {
  const text = printed.replace(/ ?\.{8,}(?:…\.*)?/g, '...')
  return text === printed || !text.endsWith('"') ? text : text + formatChecksum(unquote(printed))
}

/** A string's checksum covers its contents, so that it doesn't depend on how the string was escaped. */
function unquote(printed: string): string {
  try {
    return printed.startsWith('"') ? JSON.parse(printed) : printed
  } catch {
    return printed
  }
}

/** An escaped surrogate pair. */
const maxCharacterLength = 12

function takeStart(text: string, width: number): string {
  return take(text.slice(0, width + maxCharacterLength).match(characters) ?? [], width).join('')
}

function takeEnd(text: string, width: number): string {
  let start = Math.max(0, text.length - width - maxCharacterLength)
  // Only the start of a run of backslashes shows how they pair up.
  while (text[start - 1] === '\\') start--
  return take(text.slice(start).match(characters)?.reverse() ?? [], width)
    .reverse()
    .join('')
}

function take(units: string[], width: number): string[] {
  let used = 0
  const end = units.findIndex((unit) => {
    used += estimateWidth(unit)
    return used > width
  })
  return end === -1 ? units : units.slice(0, end)
}
