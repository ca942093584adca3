import { truncate } from '../../render/format/text.ts'
import type { CliContext } from '../process/context.ts'

/** Returns a function that redraws a status line on stderr. An empty string clears it. */
export function createStatusLine({ stderrIsTty, style, writeStderr }: CliContext): (text: string) => void {
  if (!stderrIsTty) return () => {}
  return (text) => writeStderr(eraseFromLineStart + truncate(text, style.width, style.symbols.ellipsis))
}

/** Moves the cursor to the first column and erases to the end of the screen. */
const eraseFromLineStart = '\r\u001b[J'
