import { stripVTControlCharacters } from 'node:util'

// Layout helpers that assume one column per character. Unlike text.ts, they don't need string-width and wrap-ansi,
// which take about 45 ms to load. That's noticeable in quick commands such as `list` and `fanout`.

function width(line: string): number {
  return [...stripVTControlCharacters(line)].length
}

/** Aligns `left` and `right` to the two edges, truncating `left` if needed. `left` must be unstyled. */
export function justifySimple(left: string, right: string, columns: number, ellipsis: string): string {
  const available = columns - width(right) - 1
  const characters = [...left]
  if (characters.length <= available) return `${left.padEnd(available)} ${right}`
  return `${characters.slice(0, Math.max(0, available - ellipsis.length)).join('')}${ellipsis} ${right}`
}

export function fitsOnOneLine(left: string, right: string, columns: number): boolean {
  return width(left) + 1 + width(right) <= columns
}

/** Wraps unstyled text after `prefix`, with a hanging indent. */
export function wrapIndentedSimple(prefix: string, text: string, columns: number): string[] {
  const available = columns - prefix.length
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const line = lines.at(-1)
    if (line !== undefined && line.length + 1 + word.length <= available)
      lines[lines.length - 1] = `${line} ${word}`
    else lines.push(word)
  }
  return lines.map((line, index) => (index === 0 ? prefix : ' '.repeat(prefix.length)) + line)
}

export function wrapSimple(text: string, columns: number): string[] {
  return wrapIndentedSimple('', text, columns)
}
