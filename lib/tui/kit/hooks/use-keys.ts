// biome-ignore-all lint/suspicious/noControlCharactersInRegex: keys arrive as control characters and escape sequences
import { useStdin } from 'ink'
import { useLayoutEffect } from 'react'
import type { KeyName } from '../keys/key-table.ts'

/**
 * Reports keys by name, and pasted text separately, so that a paste never triggers commands. Ink's `useInput` reports
 * Alt-[, terminal strings and the rest of a delayed sequence as typed text, which would trigger them too.
 */
export function useKeys(onKey: (key: KeyName) => void, onPaste: (text: string) => void): void {
  const { stdin } = useStdin()
  useLayoutEffect(() => {
    const read = createKeyReader(onKey, onPaste)
    stdin.setEncoding('utf8')
    stdin.on('data', read)
    return () => void stdin.off('data', read)
  }, [stdin, onKey, onPaste])
}

/** A control sequence (CSI or SS3), a string such as a hyperlink (OSC or DCS), a character set, or a character with or without Alt. */
const anyToken = /\x1b{1,2}[[O]\[?[0-?]*[ -/]*[@-~]?|\x1b[\]P]\P{Cc}*\x07?|\x1b[()]\P{Cc}?|\x1b?./gsu
const unfinishedSequence = /^\x1b+(?:[[O]\[?[0-?]*|[\]P]\P{Cc}*|[()])$/u

/** A sequence can be split between two reads. Alt-[ looks like the first half of one, so the wait for the rest is short. */
const sequenceTimeoutMs = 500

function createKeyReader(onKey: (key: KeyName) => void, onPaste: (text: string) => void) {
  let pasted: string | undefined
  let unfinished = ''
  let timer: NodeJS.Timeout | undefined
  const giveUp = () => {
    unfinished = ''
  }
  function readToken(token: string): void {
    if (token === '\x1b[200~') pasted = ''
    else if (token === '\x1b[201~') {
      onPaste(pasted ?? '')
      pasted = undefined
    } else if (pasted === undefined) {
      const name = namedKeys.find(([, pattern]) => pattern.test(token))?.[0]
      if (name !== undefined || !/\p{Cc}/u.test(token)) onKey(name ?? token)
    } else if (!token.startsWith('\x1b')) pasted += token
  }
  return (input: string) => {
    const tokens = (unfinished + input).match(anyToken) ?? []
    const last = tokens.at(-1) ?? ''
    // Some terminals report Alt as a second Esc.
    for (const token of tokens) readToken(token.replace('\x1b\x1b', '\x1b'))
    const maySplitPasteEnd = pasted !== undefined && last.endsWith('\x1b')
    unfinished = maySplitPasteEnd || unfinishedSequence.test(last) ? last : ''
    clearTimeout(timer)
    if (unfinished !== '') timer = setTimeout(giveUp, sequenceTimeoutMs).unref()
  }
}

/** Other control characters and sequences are ignored. Those that end in "u" come from a terminal that reports keys by code point. */
const namedKeys: [KeyName, RegExp][] = [
  ['up', /^\x1b(O|\[(1;\d+)?)[Aa]$/],
  ['down', /^\x1b(O|\[(1;\d+)?)[Bb]$/],
  ['right', /^\x1b(O|\[(1;\d+)?)[Cc]$/],
  ['left', /^\x1b(O|\[(1;\d+)?)[Dd]$/],
  ['home', /^\x1b((O|\[(1;\d+)?)H|\[[17](;\d+)?~|\[7[$^])$/],
  ['end', /^\x1b((O|\[(1;\d+)?)F|\[[48](;\d+)?~|\[8[$^])$/],
  ['page-up', /^\x1b\[\[?5((;\d+)?~|[$^])$/],
  ['page-down', /^\x1b\[\[?6((;\d+)?~|[$^])$/],
  ['shift-tab', /^\x1b\[((1;\d+)?Z|9;[2468]u)$/],
  ['tab', /^(\x1b?\t|\x1b\[9(;\d+)?u)$/],
  ['enter', /^(\x1b?[\r\n]|\x1b\[13(;\d+)?u)$/],
  ['esc', /^\x1b(\[27(;\d+)?u)?$/],
  ['space', /^( |\x1b\[32(;[12])?u)$/],
  // Delete works like Backspace.
  ['backspace', /^(\x1b?[\x08\x7f]|\x1b\[(127(;\d+)?u|3(;\d+)?~|3[$^]))$/],
  ['ctrl-c', /^(\x1b?\x03|\x1b\[99;5u)$/],
  ['ctrl-u', /^(\x1b?\x15|\x1b\[117;5u)$/],
  ['ctrl-w', /^(\x1b?\x17|\x1b\[119;5u)$/],
  ['ctrl-z', /^(\x1b?\x1a|\x1b\[122;5u)$/],
]
