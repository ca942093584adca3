import { isClient, type Message } from '../../simulator/protocol/message.ts'
import type { LibraryLogFilter } from '../program/library-logs.ts'

/** `tail` is the end of the node's logs, and `lastInput` is the last line that was written to its stdin. */
type GoExit = { code: number; tail: string; lastInput: string; library: LibraryLogFilter }

/** Go's `bufio.MaxScanTokenSize`. A line and its newline must fit in it. */
const maxScannedBytes = 65_536

/** Go prints the innermost frame first, but ../runner/truncate.ts would keep the end of a longer trace. */
const maxStackLength = 16_000

/** The library logs these too. They belong in the logs, but they never say why a program exited. */
const libraryWarning = /Ignoring reply to \d+ with no callback/

/** Extracts the exit reason and stack trace from a Go program's output. */
export function describeGoExit(exit: GoExit): { detail: string; stack: string } {
  const { detail, stack } = parseExit(exit)
  return { detail: detail + explainLongInput(exit, detail), stack: stack.slice(0, maxStackLength) }
}

function parseExit({ code, tail }: GoExit): { detail: string; stack: string } {
  const last = tail.split('\n').findLast((line) => line.trim() !== '' && !libraryWarning.test(line))
  // A program can print a panic that it recovers from, and go on. Go's own report comes last, and it exits with 2.
  const crash = [...tail.matchAll(/^(panic|fatal error): (.*)/gm)].at(-1)
  if (crash && (code === 2 || /^\t.+\.go:\d+/.test(last ?? ''))) {
    const [, kind, reason = ''] = crash
    const [stack = ''] = /^goroutine \d+ .*:$[\s\S]*/m.exec(tail.slice(crash.index)) ?? []
    return { detail: `${kind === 'panic' ? 'panicked' : 'crashed'}: ${reason.replace(/!$/, '')}`, stack }
  }
  // `os.Exit` prints no stack trace, so any in the log is about something else.
  const summary = `exited with code ${code}`
  return { detail: last === undefined ? summary : `${summary} after logging: ${last.trim()}`, stack: '' }
}

/** Returns sentences to append if the program exited because it couldn't read its last input, or else ''. */
function explainLongInput({ lastInput, library }: GoExit, detail: string): string {
  const bytes = new TextEncoder().encode(lastInput).length
  if (bytes < maxScannedBytes) return ''
  // A program can ignore the error from the library's `Run`, and then it exits without a word.
  if (!library.hasMissedLastInput && !detail.includes('bufio.Scanner: token too long')) return ''
  const { src, body } = JSON.parse(lastInput) as Message
  const limit = library.hasMissedLastInput
    ? "Maelstrom's Go library can't read a message of 64 KiB (65,536 bytes) or more"
    : "by default a bufio.Scanner, as in Maelstrom's Go library, can't read a line of 64 KiB (65,536 bytes) or more"
  const advice = isClient(src) ? '' : '. Split the batch into smaller messages'
  const type = typeof body.type === 'string' ? `"${body.type}" ` : ''
  return `. The ${type}message from ${src} has ${bytes.toLocaleString('en-US')} bytes, and ${limit}${advice}`
}
