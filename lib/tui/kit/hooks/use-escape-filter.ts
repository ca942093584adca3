// biome-ignore-all lint/suspicious/noControlCharactersInRegex: escape sequences start with ESC
import { useStdin } from 'ink'
import { useLayoutEffect } from 'react'

/** A control sequence (CSI or SS3), a string such as a hyperlink (OSC or DCS), a character set, or Alt and a character. */
const anySequence = /(\x1b+(?:[[O]\[?[0-?]*[ -/]*[@-~]?|[\]P]\P{Cc}*\x07?|[()].?|\P{Cc}))/u
const unfinishedSequence = /^\x1b+(?:[[O]\[?[0-?]*|[\]P]\P{Cc}*|[()])$/u

const knownSequences = [
  // Arrows, Home, End and Shift-Tab.
  /^\x1b(O[A-Da-dFH]|\[(1;\d+)?[A-Da-dFHZ])$/,
  // Home, Delete, End, Page Up and Page Down.
  /^\x1b\[([13-8](;\d+)?~|[35-8][$^]|\[[56]~)$/,
  // Tab, Enter, Esc, Space, Backspace and our Ctrl keys, from a terminal that reports keys by code point.
  /^\x1b\[((9|13|27|32|127)(;\d+)?|(99|117|119|122);5)u$/,
  // The start and the end of a paste.
  /^\x1b\[20[01]~$/,
]

/** A sequence can be split between two reads. Alt-[ looks like the first half of one, so the wait for the rest is short. */
const sequenceTimeoutMs = 500

/**
 * Drops unknown escape sequences before `useInput` sees them. Ink 6.8 reports most of them as typed text, and throws on
 * some, such as Ctrl-F1 (Ink's issue 901). Ink 7, which needs Node.js 22, doesn't throw, so the override of `emit` can go
 * when we upgrade.
 */
export function useEscapeFilter(): void {
  const { internal_eventEmitter: emitter } = useStdin()
  useLayoutEffect(() => {
    const { emit } = emitter
    const filter = createEscapeFilter()
    emitter.emit = (event: string, input: string) => {
      for (const part of filter(input)) emit.call(emitter, event, part)
      return true
    }
    return () => {
      emitter.emit = emit
    }
  }, [emitter])
}

/** Returns a function that splits each input into its text and its known sequences. */
function createEscapeFilter(): (input: string) => string[] {
  let unfinished = ''
  let timer: NodeJS.Timeout | undefined
  const giveUp = () => {
    unfinished = ''
  }
  return (input) => {
    const parts = (unfinished + input).split(anySequence).filter((part) => part !== '')
    const last = parts.at(-1) ?? ''
    unfinished = unfinishedSequence.test(last) ? last : ''
    clearTimeout(timer)
    if (unfinished !== '') timer = setTimeout(giveUp, sequenceTimeoutMs).unref()
    return parts.flatMap((part) => {
      if (!anySequence.test(part)) return part
      // Some terminals report Alt as a second Esc.
      const sequence = part.replace(/^\x1b+/, '\x1b')
      return knownSequences.some((known) => known.test(sequence)) ? sequence : []
    })
  }
}
