import { groupBy } from '../../common/collections.ts'
import type { CodeStep } from '../../runtime/program/code-recording.ts'
import { startupLabel } from '../../simulator/trace/event.ts'
import type { CallIndex, CodeTimer } from './calls.ts'
import { findKeyLine } from './key-line.ts'
import type { RankContext } from './rank-calls.ts'
import { findWrites, isPlumbing, isRoutine, sliceCall } from './slice.ts'
import type { IndexedLine } from './source-index.ts'
import type { Subject } from './subject.ts'
import { listInvolved, type Suspect, type Suspects } from './suspects.ts'

/** More than a tall terminal shows. */
const maxLines = 32
/** The lines that each suspect gets before either gets more. */
const firstSuspectLines = 3
const secondSuspectLines = 3
const maxRelatedLines = 5
const maxSkippedLines = 2
/** More would read as fragments. */
const maxRelatedCalls = 3

/**
 * The lines that explain the suspects, in the order that a view adds them, each with the call that it's shown for: what
 * decided the first suspect's key line, then where its inputs came from, then the other calls involved, and last the
 * lines that complete the functions.
 */
export function rankLines([first, second]: Suspects, { subject, calls, cited }: RankContext) {
  const { source } = calls
  const ranked = new Map<IndexedLine, CodeStep>()
  // An arrow function's body can't be read without its parameters.
  const addHeader = (line: IndexedLine) => {
    const above = source.get({ ...line, line: line.line - 1 })
    return above?.code.endsWith('=>') ? [line, above] : [line]
  }
  const add = (call: CodeStep, lines: IndexedLine[]) => {
    for (const line of lines.flatMap(addHeader))
      if (!ranked.has(line) && ranked.size < maxLines) ranked.set(line, call)
  }
  const locate = ({ call, line }: Suspect) => (line && source.get(line)) ?? findKeyLine(call, subject, calls)
  const key = locate(first)
  if (key === undefined) return ranked
  const ran = source.expand(first.call.lines)
  const isWork = (line: IndexedLine) => line === key || !isPlumbing(line, source)
  const listAround = (center: IndexedLine) => growFrom(center, source.findFunction(center).lines)
  const slice = sliceCall(first.call, [key], calls)
  const nearby = listAround(key).filter((line) => ran.has(line))
  const work = [
    ...new Set([...slice.filter(isWork).slice(0, firstSuspectLines), ...nearby, ...slice, ...ran]),
  ].filter(isWork)

  const origins = [
    second ?? [],
    findWrites(first.call, slice, calls),
    listInvolved(first.call, cited, calls),
    listTimers(first.call, subject, calls),
  ].flat()
  const taken = new Set(ran)
  const related: { call: CodeStep; lines: IndexedLine[] }[] = []
  for (const [call, own] of groupBy(origins, ({ call }) => call)) {
    if (related.length === maxRelatedCalls) break
    const executed = source.expand(call.lines)
    // An earlier pass through the same function would only cut holes in it.
    const shared = new Set(executed.has(key) ? listAround(key) : [])
    const starts = own.flatMap((origin) => locate(origin) ?? [])
    const rest = call.activity === startupLabel ? [] : executed
    const lines = [...new Set([...sliceCall(call, starts, calls), ...rest])].filter(
      (line) => isWork(line) && !taken.has(line) && !shared.has(line),
    )
    for (const line of lines) taken.add(line)
    if (lines.length > 0) related.push({ call, lines })
  }
  const [closest] = related

  add(first.call, work.slice(0, firstSuspectLines))
  if (closest && closest.call === second?.call) add(closest.call, closest.lines.slice(0, secondSuspectLines))
  add(
    first.call,
    work.filter((line) => !isRoutine(line)),
  )
  // A bare call says how two ranges connect, but isn't worth a range of its own.
  const isOwn = (line: IndexedLine | undefined) => line && ranked.get(line) === first.call
  add(
    first.call,
    slice.filter(
      (line) =>
        !isWork(line) &&
        line.words.some((word) => source.functionNames.has(word)) &&
        isOwn(source.get({ ...line, line: line.line - 1 })),
    ),
  )
  if (closest) add(closest.call, closest.lines.slice(0, maxRelatedLines))
  add(first.call, work)
  const body = growFrom(key, source.findFunction(key).lines.slice(1))
  add(first.call, body.filter((line) => isWork(line) && !ranked.has(line)).slice(0, maxSkippedLines))
  for (const { call, lines } of related) add(call, lines.slice(0, maxRelatedLines))
  for (const { call, lines } of related) add(call, lines)
  // A line between two of a call's lines joins their ranges.
  for (const [line, call] of [...ranked]) {
    const [gap, next] = source.listInOrder([1, 2].map((offset) => ({ ...line, line: line.line + offset })))
    if (gap && next && ranked.get(next) === call) add(call, [gap])
  }
  // A range stops growing at another call's line.
  for (const center of [...work, ...slice])
    for (const line of ranked.size < maxLines ? listAround(center) : [])
      if (
        line === center ||
        isOwn(source.get({ ...line, line: line.line + Math.sign(center.line - line.line) }))
      )
        add(first.call, [line])
  return ranked
}

/** What led to a line says more than what followed it, so a range grows upward twice as fast. */
function growFrom(center: IndexedLine, lines: IndexedLine[]): IndexedLine[] {
  const getDistance = ({ line }: IndexedLine) => Math.max(center.line - line, 2 * (line - center.line))
  return lines.toSorted((a, b) => getDistance(a) - getDistance(b))
}

/** Where a call's timer was set. If something never happened, a timer that didn't get to fire may be too slow. */
function listTimers(call: CodeStep, subject: Subject, calls: CallIndex): Suspect[] {
  const fired = calls.firedTimer(call)
  const isPending = ({ setBy, firings, canceled }: CodeTimer) =>
    subject.cause?.kind === 'missing' &&
    setBy.activity === startupLabel &&
    !canceled &&
    !firings.some(({ at }) => call.at <= at && at <= subject.endsAt)
  const timers = fired ? [fired] : calls.timersOf(call.node).filter(isPending)
  return timers.flatMap(({ line, setBy }) => (line ? { call: setBy, line } : []))
}
