import { clearScreen, endOfUpdate, startOfUpdate } from './terminal.ts'

/**
 * What to write to the alternate screen so that it shows `lines`: only those that differ from `shown`, or all where it
 * isn't known what is shown. Ink 6.8 would take 10 to 30 ms to lay out what is laid out already, and then write every
 * line: its incremental mode is off by one row.
 */
export function screenUpdate(shown: string[] | undefined, lines: string[]): string {
  // Erased first: after a full line, erasing to the end would take its last character.
  const changes = lines.map((line, row) =>
    line === shown?.[row] ? '' : `\u001b[${row + 1}H\u001b[2K${closed(joined(line))}`,
  )
  const update = (shown === undefined ? clearScreen : '') + changes.join('')
  return update === '' ? '' : startOfUpdate + update + endOfUpdate
}

/** A colour that spans lines would spill into whichever is written next. */
function closed(line: string): string {
  return line.includes('\u001b') ? `${line}\u001b[0m` : line
}

/** Pictures are painted cell by cell; neighbours of one colour need to name it only once. */
function joined(line: string): string {
  return line.replace(sameColour, (cells, on, off) => cells.replaceAll(off + on, ''))
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: colours begin with one
const sameColour = /(\u001b\[(?:[12]|3[0-7])m)[^\u001b]*(\u001b\[(?:22|39)m)(?:\1[^\u001b]*\2)+/g
