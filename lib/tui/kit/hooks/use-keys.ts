import { type Key, useInput } from 'ink'
import { useRef } from 'react'
import type { KeyName } from '../keys/key-table.ts'
import { useEscapeFilter } from './use-escape-filter.ts'

// Ink passes on the bracketed paste markers without their leading Esc.
const pasteStart = '[200~'
const pasteEnd = '[201~'

/** Reports keys by name, and pasted text separately, so that a paste never triggers commands. */
export function useKeys(onKey: (key: KeyName) => void, onPaste: (text: string) => void): void {
  const pasted = useRef<string>(undefined)
  useEscapeFilter()
  useInput((input, key) => {
    if (input === pasteStart) pasted.current = ''
    else if (input === pasteEnd) {
      onPaste(pasted.current ?? '')
      pasted.current = undefined
    } else if (pasted.current !== undefined) pasted.current += input
    else for (const name of parseKeys(input, key)) onKey(name)
  })
}

/** One Ink input event can hold several keys, if they were typed quickly. */
function parseKeys(input: string, key: Key): KeyName[] {
  // Ink also sets `meta` for Esc, so check Esc first.
  if (key.escape) return ['esc']
  if (key.tab && key.shift) return ['shift-tab']
  const special = specialKeys.find(({ flag }) => key[flag])
  if (special !== undefined) return [special.name]
  if (key.ctrl) return ['c', 'u', 'w', 'z'].includes(input) ? [`ctrl-${input}`] : []
  if (key.meta) return []
  return [...input].map((character) => characterNames[character] ?? character)
}

const specialKeys = [
  { flag: 'upArrow', name: 'up' },
  { flag: 'downArrow', name: 'down' },
  { flag: 'leftArrow', name: 'left' },
  { flag: 'rightArrow', name: 'right' },
  { flag: 'pageUp', name: 'page-up' },
  { flag: 'pageDown', name: 'page-down' },
  { flag: 'home', name: 'home' },
  { flag: 'end', name: 'end' },
  { flag: 'return', name: 'enter' },
  { flag: 'tab', name: 'tab' },
  { flag: 'backspace', name: 'backspace' },
  // Ink reports most terminals' Backspace as Delete.
  { flag: 'delete', name: 'backspace' },
] as const satisfies { flag: keyof Key; name: KeyName }[]

const characterNames: { [character: string]: KeyName } = {
  ' ': 'space',
  '\r': 'enter',
  '\n': 'enter',
  '\t': 'tab',
  '\b': 'backspace',
  '\u007f': 'backspace',
  '\u0003': 'ctrl-c',
  '\u0015': 'ctrl-u',
  '\u0017': 'ctrl-w',
  '\u001a': 'ctrl-z',
  '\u001b': 'esc',
}
