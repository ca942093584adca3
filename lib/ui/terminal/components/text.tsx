import { Transform } from 'ink'
import type { ReactNode } from 'react'

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI styles start with ESC
const leadingSpace = /^((?:\u001b\[[\d;]*m)*) /

/** Wrapped prose. A plain `<Text>` starts a row with a space if the previous row is exactly full. */
export function Paragraph({ children }: { children: ReactNode }) {
  return <Transform transform={(row) => row.replace(leadingSpace, '$1')}>{children}</Transform>
}
