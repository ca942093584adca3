// A separate module so that this slow dependency can load lazily. Once bundled, a direct import() of the package would
// expose only its default export.
import { codeFrameColumns } from '@babel/code-frame'

/** `line` and `column` are 1-based. */
export function formatCodeFrame(source: string, line: number, column: number): string {
  return codeFrameColumns(source, { start: { line, column } }, { linesAbove: 2, linesBelow: 2 })
}
