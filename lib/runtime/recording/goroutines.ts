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

const findWait = (stack: string): WaitingGoroutine['waitsFor'] | undefined =>
  waits.find(([pattern]) => pattern.test(stack))?.[1]

const readsStdin = /^syscall\./m

/** One node's goroutines that are blocked in the learner's code. The one that reads stdin isn't among them. */
export function listWaitingGoroutines(state: GoEndState, recording: Recording): WaitingGoroutine[] {
  const { node } = state
  const messages = new Map(state.handlers)
  const stacks = state.stacks.split('\n\n')
  const reader = stacks.find((stack) => readsStdin.test(stack))
  const usesLibrary = state.stacks.includes('/maelstrom/demo/go.')
  const holders = new Map<string, WaitingGoroutine['lockedBy']>()
  return stacks.flatMap((stack) => {
    const waitsFor = findWait(stack)
    const frames = locateGoFrames(stack, recording.bundle).map(({ file, line }) => ({ file, line }))
    const [innermost] = frames
    if (waitsFor === undefined || innermost === undefined || readsStdin.test(stack)) return []
    const isHandler = stack.includes('/maelstrom/demo/go.(*Node).handleMessage(')
    const message = messages.get(Number(/\d+/.exec(stack)))
    // Without the library, the goroutine that reads stdin may start one for each message, or a loop that sleeps or selects.
    const isOwnHandler =
      !usesLibrary &&
      stack.includes(` in goroutine ${/\d+/.exec(reader ?? '')}\n`) &&
      !['sleep', 'select'].includes(waitsFor) &&
      !['init', 'topology'].includes(message?.type ?? '')
    const handles = isHandler || isOwnHandler ? message : undefined
    const mutex = waitsFor === 'mutex' ? parseLocking(innermost, recording)?.mutex : undefined
    const lockedBy =
      mutex && holders.getOrInsertComputed(mutex, () => findLockingCall(mutex, state, recording))
    return {
      node,
      waitsFor,
      frames,
      handles,
      mayHoldRequest: (isHandler && handles === undefined) || reader === undefined,
      ...(lockedBy && { lockedBy }),
    }
  })
}

function parseLocking(
  { file, line }: CodeLine,
  recording: Recording,
): { mutex: string; isLock: boolean } | undefined {
  const lines = listLines(file, recording)
  const [, mutex, method] =
    /^\s*(?:defer (?:func\(\) \{ )?)?([\w.[\]]+)\.R?(Lock|Unlock)\(\)/.exec(lines[line - 1] ?? '') ?? []
  return mutex === undefined ? undefined : { mutex, isLock: method === 'Lock' }
}

/** The line of the `for` around a `Lock` whose `Unlock` is deferred. Its goroutine keeps the mutex while it waits there. */
function findDeferringLoop(
  { file, line }: CodeLine,
  functionLine: number,
  recording: Recording,
): number | undefined {
  const lines = listLines(file, recording)
  if (!/^\s*defer .*Unlock\(\)/.test(lines[line] ?? '')) return undefined
  const depth = lines[line - 1]?.search(/\S/) ?? 0
  const index = lines
    .slice(functionLine, line)
    .findIndex((text) => /^\s*for\b/.test(text) && text.search(/\S/) < depth)
  return index === -1 ? undefined : functionLine + index + 1
}

const sourceLines = new WeakMap<object, string[]>()

function listLines(file: string, { bundle }: Recording): string[] {
  const source = bundle.sources.find((other) => other.file === file)
  return source ? sourceLines.getOrInsertComputed(source, () => source.text.split('\n')) : []
}

/** `s.mu` and `server.mu` may be one mutex, or those of two structs. So another receiver counts only if it was left locked. */
function findLockingCall(
  mutex: string,
  state: GoEndState,
  recording: Recording,
): WaitingGoroutine['lockedBy'] {
  const stacks = state.stacks
    .split('\n\n')
    .map((stack) => ({ wait: findWait(stack), frames: locateGoFrames(stack, recording.bundle) }))
  // A goroutine that waits for a Cond has released the mutex that it locked.
  const condWaits = stacks.flatMap(({ wait, frames }) => (wait === 'condition' && frames[0]) || [])
  const calls = listCallsAndReads(state, recording).filter(
    ({ lines }) =>
      !lines.some(({ file, line }) => condWaits.some((wait) => wait.file === file && wait.line === line)),
  )
  // A deferred Unlock is still to come only in a function that hasn't returned.
  const frames = stacks.flatMap((stack) => stack.frames)
  const findFunction = ({ file, line }: CodeLine) =>
    recording.outlines[file]?.functions.findLast(({ first, last }) => first < line && line < last)
  const isUnfinished = ({ file, line }: CodeLine) => {
    const around = findFunction({ file, line })
    if (around === undefined) return false
    const first = findDeferringLoop({ file, line }, around.first, recording) ?? line
    return frames.some(
      (frame) =>
        frame.file === file &&
        (findFunction(frame) === around || frame.line === around.last) &&
        first <= frame.line &&
        frame.line !== line,
    )
  }
  const field = mutex.split('.').at(-1)
  const exact = findLastLock((name) => name === mutex, isUnfinished, calls, recording)
  const similar = findLastLock((name) => name.split('.').at(-1) === field, isUnfinished, calls, recording)
  return [exact, similar].find((found) => found?.isLeftLocked) ?? exact ?? similar
}

/** Counts a `Lock` once the next statement has started, and a deferred `Unlock` at once. */
function findLastLock(
  isMutex: (name: string) => boolean,
  isUnfinished: (lock: CodeLine) => boolean,
  calls: RecordedCall[],
  recording: Recording,
): WaitingGoroutine['lockedBy'] {
  const does = (line: CodeLine, isLock: boolean) => {
    const locking = parseLocking(line, recording)
    return locking?.isLock === isLock && isMutex(locking.mutex)
  }
  const classify = ({ file, line }: CodeLine) => {
    const earlier = recording.outlines[file]?.statements.filter((other) => other.line < line) ?? []
    const previous = { file, line: Math.max(0, ...earlier.map((other) => other.line)) }
    return { lock: does(previous, true) ? previous : undefined, isUnlock: does({ file, line }, false) }
  }
  const roles = new Map<string, ReturnType<typeof classify>>()
  let held = 0
  let last: WaitingGoroutine['lockedBy']
  let unreleased: WaitingGoroutine['lockedBy']
  for (const call of calls) {
    let balance = 0
    let line: CodeLine | undefined
    for (const executed of call.lines) {
      const { lock, isUnlock } = roles.getOrInsertComputed(`${executed.line} ${executed.file}`, () =>
        classify(executed),
      )
      balance += executed.count * (Number(lock !== undefined) - Number(isUnlock))
      line = lock ?? line
      if (lock && isUnfinished(lock)) last = { call, line: lock, isLeftLocked: false }
    }
    held = Math.max(held + balance, 0)
    if (balance > 0) unreleased = line && { call, line, isLeftLocked: true }
  }
  return held > 0 ? unreleased : last
}

export function findLastRead(state: GoEndState, recording: Recording): RecordedCall | undefined {
  return listCallsAndReads(state, recording).findLast(({ activity }) => activity === observerLabel)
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
