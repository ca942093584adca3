import { initTimeoutMs } from '../../../simulator/node/stdio-node.ts'
import { isProtocolViolation } from '../../../simulator/protocol/parse-line.ts'
import type { TimedTrace, Trace } from '../../../simulator/trace/trace.ts'

export type RunTiming = Omit<TimedTrace, 'trace'>

/** Half of the one-second RPC timeout that many nodes use, and far above a garbage collection pause. */
const maxStallMs = 500
const maxTypicalLagMs = 100
/** A busy process that shares a core with just one other waits half of the time. */
const maxStarvation = 0.4

/** Whether the workbench or a node ran so late that a correct program could have failed. */
export function isOverloaded({ lateMs, starvation = 0 }: RunTiming): boolean {
  return lateMs.max >= maxStallMs || lateMs.p99 >= maxTypicalLagMs || starvation >= maxStarvation
}

/** Whether the run ended because a node took too long to reply to `init`, at startup or after a restart. */
export function endedInInitTimeout({ end, events }: Trace, { startupTimedOut }: RunTiming): boolean {
  if (startupTimedOut) return true
  if (end.kind !== 'threw' || !isProtocolViolation(end.while)) return false
  const last = events.findLast(
    (event) =>
      (event.kind === 'start' && event.node === end.node) ||
      (event.kind === 'send' && event.src === end.node),
  )
  return last?.kind === 'start' && last.isRestart && end.at - last.at >= initTimeoutMs
}
