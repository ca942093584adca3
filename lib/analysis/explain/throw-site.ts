import path from 'node:path'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { failedInit, isProtocolViolation } from '../../simulator/protocol/parse-line.ts'
import { type AbnormalExit, startupLabel, unhandledRejectionLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import type { IndexedLine } from './source-index.ts'

type ThrowSite = {
  call: RecordedCall
  /** Absent if none of the call's lines threw. */
  line?: IndexedLine
  /** The runtime rejects an invalid reply after the handler has returned, so that error is located at its `node.on`. */
  isAtRegistration: boolean
}

/** The line of a run's uncaught error, and the call that ran it. Undefined if the recording can't tell. */
export function findThrowSite(calls: CallIndex): ThrowSite | undefined {
  const { run, source, recording } = calls
  const { end } = run.trace
  if (end.kind !== 'threw' || recording.until !== undefined) return undefined
  if (recording.goroutines) return findGoExitSite(end, calls)
  if (end.location === undefined) return undefined
  // A bad line on stdout ends a run in the same way, but the program didn't throw.
  if (isProtocolViolation(end.while)) return undefined
  const { location } = end
  const isErrorLine = ({ file, line }: IndexedLine) =>
    line === location.line && path.basename(file) === location.file
  const isRejection = end.while === unhandledRejectionLabel
  const last = isRejection ? recording.calls[recording.rejectingCall ?? -1] : calls.callsOf(end.node).at(-1)
  if (last === undefined || (!isRejection && last.at !== end.at)) return undefined
  const isAtRegistration = calls
    .callsOf(last.node)
    .some(({ activity, lines }) => activity === startupLabel && source.listInOrder(lines).some(isErrorLine))
  // A line with an `await` starts in one call, and can throw in a later one.
  for (const call of [last, findRequester(last, calls)]) {
    const line = call && [...source.expand(call.lines)].find(isErrorLine)
    if (call && line) return { call, line, isAtRegistration }
  }
  return findFinalThrow(last, calls) ?? (isAtRegistration ? { call: last, isAtRegistration } : undefined)
}

/** A panic has a line, whose statement may have started in an earlier call. Any other exit has only the node's last call. */
function findGoExitSite(end: AbnormalExit, calls: CallIndex): ThrowSite | undefined {
  const { source, recording } = calls
  const call = calls.callsOf(end.node).at(-1)
  if (call?.at !== end.at || end.while === failedInit) return undefined
  const line =
    end.location &&
    source.get({ file: path.resolve(recording.file, '..', end.location.file), line: end.location.line })
  if (line) return { call, line, isAtRegistration: false }
  // If `Run` returns an error, the `log.Fatal` in main isn't the bug.
  const ranOtherCode = source.listFunctions(call).some(([head]) => !head?.code.startsWith('func main('))
  return ranOtherCode ? { call, isAtRegistration: false } : undefined
}

/** A thrown string has no stack, so the run knows only its handler. The recording shows the `throw` that ended the call. */
function findFinalThrow(call: RecordedCall, { source }: CallIndex): ThrowSite | undefined {
  if (call.final === undefined || call.caught.length > 0) return undefined
  const { statement } = call.final
  const line = source.get(statement)
  return line?.text.startsWith('throw ', statement.column)
    ? { call, line, isAtRegistration: false }
    : undefined
}

/** If `call` handles an RPC's reply or its timeout, the call that sent that RPC. */
function findRequester(call: RecordedCall, calls: CallIndex): RecordedCall | undefined {
  const timer = calls.firedTimer(call)
  if (timer) return timer.line === undefined ? timer.setBy : undefined
  const message = calls.messageOf(call)
  const request =
    message && calls.run.messages({ from: call.node }).find(({ reply }) => reply?.event === message)
  return calls.callOf(request?.event)
}
