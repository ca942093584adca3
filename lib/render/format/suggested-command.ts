import { localizeCommands } from '../../course/launcher.ts'
import type { RenderOptions } from './render-options.ts'
import { fitsOnOneLine } from './simple-line.ts'

/** If the command doesn't fit after its label, it gets its own line so that it can be copied unbroken. */
export function renderSuggestedCommand(
  label: string,
  command: string,
  { width, paint, hideCommandHints }: RenderOptions,
): string[] {
  if (hideCommandHints) return []
  const painted = paint('accent', localizeCommands(command))
  return fitsOnOneLine(label, painted, width) ? [`${label} ${painted}`] : [label.trimEnd(), `  ${painted}`]
}
