import { stripVTControlCharacters } from 'node:util'
import stringWidth from 'string-width'

/** Lines wider than `width`, except for single words (such as URLs) and commands, which must not wrap. */
export function findOverflowingLines(lines: readonly string[], width: number): string[] {
  const isUnbreakable = (line: string) => /^(\S+|\(?`?npx workbench [^`]+`?\S*)$/.test(line)
  return lines.filter(
    (line) => stringWidth(line) > width && !isUnbreakable(stripVTControlCharacters(line).trim()),
  )
}
