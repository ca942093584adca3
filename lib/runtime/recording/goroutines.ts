import { groupBy } from '../../common/collections.ts'
import { observerLabel, startupLabel } from '../../simulator/trace/event.ts'
import type { GoBundle } from '../program/bundle.ts'
import type { CodeLine, RecordedCall, RecordedCode, WaitingGoroutine } from '../program/code-recording.ts'
import { locateGoFrames } from '../program/go-frames.ts'
import type { GoEndState, ProbedCall } from '../program/probe-api.ts'

type Recording = Pick<RecordedCode, 'calls' | 'outlines'> & {
  bundle: GoBundle
  resolveCall(call: ProbedCall): RecordedCall
}

/** The first that matches a goroutine's stack trace, which starts with its state: "goroutine 7 [sync.Mutex.Lock]:". */
const waits: [RegExp, WaitingGoroutine['waitsFor']][] = [
  [/^.*\[sync\.(RW)?Mutex\.R?Lock/, 'mutex'],
  [/^.*\[select.*\n.*\/maelstrom\/demo\/go\.\(\*Node\)\.SyncRPC\(/, 'reply'],
  [/^.*\[chan \w+ \(nil chan\)/, 'nil-channel'],
  [/^.*\[chan send/, 'send'],
  [/^.*\[chan receive/, 'receive'],
  [/^.*\[select/, 'select'],
  [/^.*\[sync\.WaitGroup\.Wait/, 'wait-group'],
  [/^.*\[sync\.Cond\.Wait/, 'condition'],
  [/^.*\[sleep/, 'sleep'],
]

/** One node's goroutines that are blocked in the learner's code. The one that reads stdin isn't among them. */
export function listWaitingGoroutines(state: GoEndState, recording: Recording): WaitingGoroutine[] {
  const { node } = state
  const types = new Map(state.handlers)
  const holders = new Map<string, WaitingGoroutine['lockedBy']>()
  return state.stacks.split('\n\n').flatMap((stack) => {
    const [, waitsFor] = waits.find(([pattern]) => pattern.test(stack)) ?? []
    const frames = locateGoFrames(stack, recording.bundle).map(({ file, line }) => ({ file, line }))
    const [innermost] = frames
    if (waitsFor === undefined || innermost === undefined || /^syscall\./m.test(stack)) return []
    const isHandler = stack.includes('/maelstrom/demo/go.(*Node).handleMessage(')
    const handles = isHandler ? types.get(Number(/\d+/.exec(stack))) : undefined
    const mutex = waitsFor === 'mutex' ? parseLocking(innermost, recording)?.mutex : undefined
    const lockedBy =
      mutex && holders.getOrInsertComputed(mutex, () => findLockingCall(mutex, state, recording))
    return { node, waitsFor, frames, handles, ...(lockedBy && { lockedBy }) }
  })
}

/** A mutex is known by the last part of its name, since `s.mu` and `server.mu` are usually the same. */
function parseLocking(
  { file, line }: CodeLine,
  { bundle }: Recording,
): { mutex: string; isLock: boolean } | undefined {
  const source = bundle.sources.find((other) => other.file === file)
  const lines = source && sourceLines.getOrInsertComputed(source, () => source.text.split('\n'))
  const [, mutex, method] =
    /^\s*(?:defer (?:func\(\) \{ )?)?[\w.[\]]*?([\w[\]]+)\.R?(Lock|Unlock)\(\)/.exec(
      lines?.[line - 1] ?? '',
    ) ?? []
  return mutex === undefined ? undefined : { mutex, isLock: method === 'Lock' }
}

const sourceLines = new WeakMap<object, string[]>()

/** Counts a `Lock` once the next statement has started, and a deferred `Unlock` at once. */
function findLockingCall(
  mutex: string,
  state: GoEndState,
  recording: Recording,
): WaitingGoroutine['lockedBy'] {
  const findLockBefore = ({ file, line }: CodeLine): CodeLine | undefined => {
    const earlier = recording.outlines[file]?.statements.filter((other) => other.line < line) ?? []
    const previous = { file, line: Math.max(0, ...earlier.map((other) => other.line)) }
    const locking = parseLocking(previous, recording)
    return locking?.mutex === mutex && locking.isLock ? previous : undefined
  }
  const roles = new Map<string, { lock: CodeLine | undefined; isUnlock: boolean }>()
  let held = 0
  let last: WaitingGoroutine['lockedBy']
  let unreleased: WaitingGoroutine['lockedBy']
  for (const call of listCallsAndReads(state, recording)) {
    const wasHeld = held > 0
    for (const executed of call.lines) {
      const { lock, isUnlock } = roles.getOrInsertComputed(`${executed.line} ${executed.file}`, () => {
        const locking = parseLocking(executed, recording)
        return { lock: findLockBefore(executed), isUnlock: locking?.mutex === mutex && !locking.isLock }
      })
      held += executed.count * (Number(lock !== undefined) - Number(isUnlock))
      if (lock) last = { call, line: lock, isLeftLocked: false }
    }
    held = Math.max(held, 0)
    if (held === 0) unreleased = undefined
    else if (!wasHeld) unreleased = last && { ...last, isLeftLocked: true }
  }
  return unreleased ?? last
}

/** The current incarnation's calls, with the observer's reads that were kept, in order. */
function listCallsAndReads({ node, reads }: GoEndState, { calls, resolveCall }: Recording): RecordedCall[] {
  const all = calls.filter((call) => call.node === node)
  const readsByCount = groupBy(reads, ([callCount]) => callCount)
  return all.slice(all.findLastIndex(({ activity }) => activity === startupLabel)).flatMap((call, index) => {
    const lines = readsByCount.get(index + 1)?.flatMap(([, site, count]) => [site, count])
    if (lines === undefined) return call
    return [
      call,
      resolveCall({ node, at: call.at, activity: observerLabel, lines, sends: [], changes: [], caught: [] }),
    ]
  })
}
