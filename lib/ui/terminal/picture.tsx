import { render, Text, Transform, useInput, useIsScreenReaderEnabled } from 'ink'
import { useRef } from 'react'
import { keyNames } from './keys/key-names.ts'
import type { KeyName } from './keys/keymap.ts'
import { type TerminalStreams, withoutHeight } from './terminal.ts'

export type InputHandlers = { onKey: (key: KeyName) => void; onPaste: (text: string) => void }

export type Mounted = { show(lines: string[]): void; unmount(): void }

/** Has Ink read the keyboard, and draw below the prompt what it's given to show. */
export function mount(
  { stdin, stdout, stderr }: TerminalStreams,
  input: InputHandlers,
  spoken: boolean,
): Mounted {
  const ink = render(<Picture lines={[]} {...input} />, {
    ...{ stdin, stdout: withoutHeight(stdout), stderr, exitOnCtrlC: false, isScreenReaderEnabled: spoken },
  })
  return { show: (lines) => ink.rerender(<Picture lines={lines} {...input} />), unmount: () => ink.unmount() }
}

/** Shows the lines, and passes on keys and pasted text. */
export function Picture({ lines, onKey, onPaste }: InputHandlers & { lines: string[] }) {
  const pasted = useRef<string>(undefined)
  const spoken = useIsScreenReaderEnabled()
  useInput((input, key) => {
    // Ink hands on the marks around pasted text like any sequence that it doesn't know, without their Esc.
    if (input === pasteBegins) pasted.current = ''
    else if (input === pasteEnds) {
      onPaste(pasted.current ?? '')
      pasted.current = undefined
    } else if (pasted.current !== undefined) pasted.current += input
    else for (const name of keyNames(input, key)) onKey(name)
  })
  if (lines.length === 0) return null
  if (spoken) return <Text>{lines.join('\n')}</Text>
  // Ink keeps every text that it has measured for ever. So it measures a placeholder, which is the same in each frame.
  return <Transform transform={(_, row) => lines[row] ?? ''}>{lines.map(() => '.').join('\n')}</Transform>
}

const pasteBegins = '[200~'
const pasteEnds = '[201~'
