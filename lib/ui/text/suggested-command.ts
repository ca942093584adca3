import type { RenderOptions } from './render-options.ts'
import { fitsOnOneLine } from './simple-line.ts'

/** A command to go on with, behind what comes of it. It is there to be copied: if it does not fit, below, on a line alone. */
export function renderSuggestedCommand(
  what: string,
  command: string,
  { width, paint, hideCommandHints }: RenderOptions,
): string[] {
  if (hideCommandHints) return []
  const painted = paint('accent', command)
  return fitsOnOneLine(what, painted, width) ? [`${what} ${painted}`] : [what.trimEnd(), `  ${painted}`]
}
