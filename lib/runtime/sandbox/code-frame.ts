// Apart from place.ts, which loads it when first needed: it takes longer to load than many a command lasts. Its package
// has to be imported by name in a file, for a bundled import() of it has a default alone.
import { codeFrameColumns } from '@babel/code-frame'

/** The lines of source around a place, with a marker; line and column count from 1. */
export function formatCodeFrame(source: string, line: number, column: number): string {
  return codeFrameColumns(source, { start: { line, column } }, { linesAbove: 2, linesBelow: 2 })
}
