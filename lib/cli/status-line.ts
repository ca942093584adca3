import { truncate } from '../ui/text/text.ts'
import type { CliContext } from './context.ts'

/** Shows on one line of a terminal how far something is; an empty text takes the line away. */
export function createStatusLine({ stderrIsTty, style, writeStderr }: CliContext): (text: string) => void {
  if (!stderrIsTty) return () => {}
  return (text) => writeStderr(eraseFromLineStart + truncate(text, style.width, style.symbols.ellipsis))
}

/** Back to the line's beginning, and nothing left on it or below. */
export const eraseFromLineStart = '\r\u001b[J'
