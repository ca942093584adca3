// A separate module so that this slow dependency can load lazily. Once bundled, a direct import() of the package would
// expose only its default export.
import { codeFrameColumns } from '@babel/code-frame'

/** A minified file can be a single line of several megabytes. */
const maxLineLength = 500

/** `line` and `column` are 1-based. */
export function formatCodeFrame(source: string, line: number, column: number | undefined): string {
  const clipped = source.replace(/.+/g, (text) => text.slice(0, maxLineLength))
  // Babel counts columns from 0, and marks the whole line if there is none, although its types require one.
  const start = {
    line,
    column: (column === undefined || column > maxLineLength ? undefined : column - 1) as number,
  }
  return codeFrameColumns(clipped, { start }, { linesAbove: 2, linesBelow: 2 })
}
