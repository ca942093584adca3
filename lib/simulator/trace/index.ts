// `#trace`, an entry point for exercises: plans, traces, events and protocol messages.

export { canonicalJson } from '../protocol/canonical-json.ts'
export type { Contract } from '../protocol/contract.ts'
export {
  type Body,
  isClient,
  type Json,
  type Value,
  valueKey,
  withoutIds,
} from '../protocol/message.ts'
export { createClockReader, epochMs, getEpochMs, roundToMicrosecond } from './clock.ts'
export type { EventOf, TraceEvent } from './event.ts'
export { getBodyBytes, getContentKey } from './lazy-body.ts'
export { envelopeBytes, getMessageBytes } from './metrics.ts'
export type { Fault, Latency, ObserverConfig, PlanDraft, Topology } from './plan.ts'
export { isOpenAt } from './replica-state.ts'
export { getStartMs, getTimerStartMs } from './start-times.ts'
export {
  containsValue,
  isAcknowledged,
  isLateReply,
  isToOtherNode,
  type Operation,
  type SentMessage,
} from './trace-index.ts'
export {
  findStoreWrites,
  formatStoreEntry,
  type StoreWrite,
  type TracePoint,
} from './writes.ts'
