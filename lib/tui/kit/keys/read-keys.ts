// biome-ignore-all lint/suspicious/noControlCharactersInRegex: keys arrive as control characters and escape sequences
import type { KeyName } from './key-table.ts'

/** An arrow key starts with Esc, and a slow link can deliver the rest later. Vim's defaults wait this long too. */
const escapeWaitMs = 100
/** Alt-[ looks like the first half of a sequence, so the wait for the rest has to end. */
const sequenceWaitMs = 500
/** A paste whose end marker is lost holds the keyboard for this long after its last text. */
const pasteWaitMs = 1000
/** A silence that tells a person's key from the rest of a paste. */
const pauseMs = 200

const esc = '\x1b'
const pasteStart = '\x1b[200~'
const pasteEnd = '\x1b[201~'

/**
 * A key with Shift in rxvt, a control sequence (CSI or SS3), a string such as a hyperlink (OSC or DCS), a character set,
 * or a character with Alt.
 */
const escapeSequence =
  /\x1b\[\d+\$|\x1b{1,2}[[O]\[?[0-?]*[ -/]*[@-~]?|\x1b[\]P]\P{Cc}*\x07?|\x1b[()]\P{Cc}?|\x1b.?/gsu
const anyToken = new RegExp(`${escapeSequence.source}|.`, 'gsu')
const unfinishedSequence = /^\x1b+(?:[[O]\[?[0-?]*[ -#%-/]*|[\]P]\P{Cc}*|[()])?$/u

type OpenPaste = {
  text: string
  isPaused: boolean
  /** The wait for the end marker has run out, so any key that a pause follows ends the paste. */
  isStalled: boolean
  /** It contains Ctrl-C. If the end marker doesn't follow, that was typed, not pasted. */
  isInterrupted: boolean
}

/**
 * Reports keys by name, and pasted text separately, however the bytes are split between reads. Returns a function that
 * stops reading. Ink's `useInput` waits only 20 ms after Esc and reports the rest of a late sequence as typed text,
 * and its `usePaste` waits forever for the end marker.
 */
export function readKeys(
  stdin: NodeJS.ReadableStream,
  onKey: (key: KeyName) => void,
  onPaste: (text: string) => void,
): () => void {
  const deadline = createDeadline()
  const pause = createDeadline()
  /** The end of the last read, if the next read may complete it. */
  let unfinished = ''
  /** What `unfinished` was when the wait for the rest ran out. */
  let expired = ''
  let hasJustExpired = false
  let paste: OpenPaste | undefined

  function read(input: string): void {
    for (let rest = input; rest !== '';) rest = paste ? readPaste(paste, rest) : readTyped(rest)
  }

  function openPaste(): void {
    paste = { text: '', isPaused: false, isStalled: false, isInterrupted: false }
    deadline.set(pasteWaitMs, stallPaste)
    pause.set(pauseMs, notePause)
  }

  /** Returns the input that follows a paste's start marker. */
  function readTyped(input: string): string {
    deadline.cancel()
    // Alt and its key arrive together, so a key that comes in a later read was typed after Esc.
    if (isEscapes(unfinished) && !/^[[O]/.test(input)) expire()
    const text = (isLateRest(expired, input, hasJustExpired) ? expired : unfinished) + input
    unfinished = ''
    expired = ''
    // We gave up on this paste, or missed its start.
    if (text.split(pasteStart, 1)[0]?.includes(pasteEnd)) {
      openPaste()
      return text
    }
    for (const { 0: token, index } of text.matchAll(anyToken)) {
      const end = index + token.length
      if (token.endsWith(pasteStart)) {
        openPaste()
        return text.slice(end)
      }
      if (end === text.length && unfinishedSequence.test(token)) unfinished = token
      else report(token)
    }
    if (unfinished !== '') deadline.set(isEscapes(unfinished) ? escapeWaitMs : sequenceWaitMs, expire)
    return ''
  }

  function report(token: string): void {
    if (isEscapes(token)) for (const _ of token) onKey('esc')
    else if (!/\p{Cc}/u.test(token)) onKey(token === ' ' ? 'space' : token)
    else {
      const name = nameKey(token)
      if (name !== undefined) onKey(name)
    }
  }

  function expire(): void {
    expired = unfinished
    unfinished = ''
    hasJustExpired = true
    deadline.set(sequenceWaitMs, () => {
      hasJustExpired = false
    })
    report(expired)
  }

  /** Returns the input that isn't part of the paste. Only text prolongs the wait, so holding a key can't lock the UI. */
  function readPaste(open: OpenPaste, input: string): string {
    const { isStalled, isPaused } = open
    open.isStalled = false
    open.isPaused = false
    pause.set(pauseMs, notePause)
    if (isControlKeys(input)) {
      // A lone Esc may start the end marker.
      if (isStalled || (isPaused && input !== esc)) {
        closePaste()
        flushPaste(open)
        return input
      }
    } else if (isStalled && isOneKey(unfinished, input))
      deadline.set(pauseMs, () => {
        closePaste()
        read(open.text)
      })
    else deadline.set(pasteWaitMs, stallPaste)
    return addToPaste(open, input)
  }

  function addToPaste(open: OpenPaste, input: string): string {
    const text = unfinished + input
    const end = text.indexOf(pasteEnd)
    if (end !== -1) {
      closePaste()
      reportPaste(open.text + text.slice(0, end))
      return text.slice(end + pasteEnd.length)
    }
    const tail = text.slice(text.lastIndexOf(esc))
    unfinished = pasteEnd.startsWith(tail) ? tail : ''
    open.text += text.slice(0, text.length - unfinished.length)
    open.isInterrupted ||= input.includes('\x03')
    return ''
  }

  function notePause(): void {
    if (paste) paste.isPaused = true
  }

  function stallPaste(): void {
    const stalled = paste
    if (stalled === undefined) return
    paste = { ...stalled, text: '', isStalled: true, isInterrupted: false }
    flushPaste(stalled)
  }

  function flushPaste({ text, isInterrupted }: OpenPaste): void {
    if (isInterrupted) onKey('ctrl-c')
    else reportPaste(text)
  }

  function closePaste(): void {
    deadline.cancel()
    pause.cancel()
    paste = undefined
    unfinished = ''
  }

  function reportPaste(pasted: string): void {
    const text = pasted.replace(escapeSequence, '')
    if (text !== '') onPaste(text)
  }

  stdin.setEncoding('utf8')
  stdin.on('data', read)
  return () => {
    stdin.off('data', read)
    closePaste()
  }
}

const isEscapes = (text: string): boolean => /^\x1b+$/.test(text)

/** Keys that text doesn't contain, such as arrows and Ctrl keys. A held key can repeat within one read. */
function isControlKeys(input: string): boolean {
  return input.matchAll(anyToken).every(([token]) => ![undefined, 'enter', 'tab'].includes(nameKey(token)))
}

/** The rest of a paste arrives in bulk, or continues its end marker. A person types one key at a time. */
function isOneKey(unfinished: string, input: string): boolean {
  const continuesMarker = unfinished !== '' && pasteEnd.startsWith(unfinished + input)
  // No key binding is outside ASCII, and such a character can take several reads.
  return !continuesMarker && /^\p{ASCII}+$/u.test(input) && input.match(anyToken)?.length === 1
}

/**
 * Whether `input` continues an Esc or a paste's start marker that we gave up on. "[" alone is also a key, which someone
 * may press a while after Esc.
 */
function isLateRest(expired: string, input: string, hasJustExpired: boolean): boolean {
  if (isEscapes(expired)) return /^[[O]./.test(input) || (input === '[' && hasJustExpired)
  return expired !== '' && pasteStart.startsWith((expired + input).slice(0, pasteStart.length))
}

/** A timer that yields to input. On a busy event loop, a timer can fire before data that arrived in time has been read. */
function createDeadline(): { set(ms: number, onExpiry: () => void): void; cancel(): void } {
  let timer: NodeJS.Timeout | undefined
  let afterPoll: NodeJS.Immediate | undefined
  function cancel(): void {
    clearTimeout(timer)
    clearImmediate(afterPoll)
  }
  return {
    cancel,
    set(ms, onExpiry) {
      cancel()
      timer = setTimeout(() => {
        afterPoll = setImmediate(onExpiry)
      }, ms).unref()
    },
  }
}

function nameKey(token: string): KeyName | undefined {
  // Some terminals report Alt as a second Esc.
  const sequence = token.replace('\x1b\x1b', esc)
  return namedKeys.find(([, pattern]) => pattern.test(sequence))?.[0]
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
  // The keypad has its own Enter.
  ['enter', /^(\x1b?[\r\n]|\x1bOM|\x1b\[(13|57414)(;\d+)?u)$/],
  ['esc', /^\x1b(\[27(;\d+)?u)?$/],
  ['space', /^\x1b\[32(;[12])?u$/],
  ['backspace', /^(\x1b?[\x08\x7f]|\x1b\[127(;\d+)?u)$/],
  ['delete', /^\x1b\[3((;\d+)?~|[$^])$/],
  ...[...'abcdefkuwz'].map((letter): [KeyName, RegExp] => {
    const code = letter.charCodeAt(0)
    return [`ctrl-${letter}`, new RegExp(`^(\x1b?${String.fromCharCode(code & 0x1f)}|\x1b\\[${code};5u)$`)]
  }),
]
