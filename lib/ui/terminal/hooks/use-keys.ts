import { useInput } from 'ink'
import { useRef } from 'react'
import type { KeyName } from '../keys/key-table.ts'
import { parseKeys } from './key-names.ts'

// Ink passes on the bracketed paste markers without their leading Esc.
const pasteStart = '[200~'
const pasteEnd = '[201~'

/** Reports keys by name, and pasted text separately, so that a paste never triggers commands. */
export function useKeys(onKey: (key: KeyName) => void, onPaste: (text: string) => void): void {
  const pasted = useRef<string>(undefined)
  useInput((input, key) => {
    if (input === pasteStart) pasted.current = ''
    else if (input === pasteEnd) {
      onPaste(pasted.current ?? '')
      pasted.current = undefined
    } else if (pasted.current !== undefined) pasted.current += input
    else for (const name of parseKeys(input, key)) onKey(name)
  })
}
