import type { Body, Json, Value } from '../protocol/message.ts'
import type { VersionVector } from '../protocol/version-vector.ts'

/**
 * An event in a run. `id` is its index in `Trace.events`, and `at` is simulated milliseconds with microsecond
 * precision, negative during startup (see start-times.ts). The testing API reports those times as 0.
 * `cause` is the ID of the event that triggered it. Kinds and fields are part of the saved-run format.
 */
export type TraceEvent = { id: number; at: number; cause?: number } & (
  | { kind: 'start'; node: string; isRestart: boolean }
  | { kind: 'crash'; node: string }
  | { kind: 'pause'; node: string }
  | { kind: 'resume'; node: string }
  | { kind: 'clock'; node: string; stepMs: number }
  /** A partition began. */
  | { kind: 'partition'; name: string; links: PartitionLinks }
  | { kind: 'heal'; name: string }
  /** `message` is the message's ID. Both deliveries of a duplicated message have the same ID. */
  | { kind: 'send'; message: number; src: string; dest: string; body: Body }
  | { kind: 'deliver'; message: number; src: string; dest: string }
  | { kind: 'drop'; message: number; src: string; dest: string; reason: DropReason; by?: string }
  | { kind: 'timer'; node: string }
  /**
   * A value appeared in or disappeared from the node's observed state. In a real-time run, `at` is an estimate, and
   * `observedAt` is when a poll saw the change.
   */
  | ({
      kind: 'learn'
      node: string
      value: Value
      record?: ReplicaRecord
      observedAt?: number
    } & EntryVersions)
  | { kind: 'forget'; node: string; value: Value; record?: ReplicaRecord; observedAt?: number }
  /** A read returned an entry that the node already had, but with another version. */
  | ({ kind: 'restamp'; node: string; value: Value; record?: ReplicaRecord } & EntryVersions)
  /** A value appeared more than once in a single read. */
  | { kind: 'repeat'; node: string; value: Value; record?: ReplicaRecord }
  /** The observer couldn't read the node's state. */
  | { kind: 'unreadable'; node: string; reason: UnreadableReason; detail: string }
  /** `frame` is the caller's position in the bundle, which the sandbox replaces with `location` when the run ends. */
  | { kind: 'log'; node: string; text: string; frame?: string; location?: { file: string; line: number } }
  /** A client's request timed out. */
  | { kind: 'timeout'; message: number; src: string; dest: string }
)

/**
 * One entry of structured replica state: `{ key, value }` in a store, or the observed columns of a table such as a
 * membership list. An event that has a record uses `value` as the entry's ID and label. Never parse that ID.
 */
export type ReplicaRecord = { [field: string]: Json }

export type TraceEventKind = TraceEvent['kind']
export type EventOf<K extends TraceEventKind> = Extract<TraceEvent, { kind: K }>

export type UnreadableReason =
  | 'side-effect'
  | 'no-reply'
  | 'not-json'
  | 'error-reply'
  | 'wrong-type'
  | 'missing-field'
  | 'missing-array'
  | 'invalid-value'

/**
 * `loss` is random loss, `partition` is the one named in the event's `by`, `manual` is a `drop-message` fault,
 * `crashed` means that the receiver was down, and `too-large` exceeds the plan's `maxPacketBytes`.
 */
export type DropReason =
  | 'loss'
  | 'partition'
  | 'manual'
  | 'crashed'
  | 'sender-crashed'
  | 'no-such-node'
  | 'too-large'
  | DiscardReason

/**
 * Why a node dropped a message after its delivery, so that no handler saw it. `filter` means that `node.filter` rejected
 * it, and `timed-out` is a reply to a `node.rpc` that had already timed out.
 */
export type DiscardReason = 'filter' | 'unhandled' | 'timed-out'

export function isDiscard({ reason }: EventOf<'drop'>): boolean {
  return reason === 'filter' || reason === 'unhandled' || reason === 'timed-out'
}

/** The directed links that a partition blocks: from every node in `from` to every node in `to`. */
export type PartitionLinks = { from: string[]; to: string[] }[]

/** Whether the observer's reads set any of a stdin/stdout node's timers, and whether one of those changed its state. */
export type ReadEffects = { hasReadSetTimer?: true; hasChangeInTimerOfRead?: true }

export type RunEnd =
  /** The run reached its time limit or ran out of events. */
  | ({ kind: 'finished'; at: number } & ReadEffects)
  /** The program exceeded a resource cap. */
  | ({ kind: 'capped'; cap: CapName; limit: number } & AbnormalExit & ReadEffects)
  /** The file exports no function to run. */
  | { kind: 'no-program'; at: number; detail: string }
  | ({ kind: 'threw'; error: string } & AbnormalExit)
  /** Only a Go program has `goFunctions`: those of its own that were running, innermost first. See `isGoLoop`. */
  | ({ kind: 'stuck'; goFunctions?: string[] } & AbnormalExit)
  | ({ kind: 'out-of-memory'; limitMb: number } & AbnormalExit)
  /** Only in real time. */
  | { kind: 'data-race'; at: number; race: DataRace }

/** Whether a goroutine never blocked. Real Go would preempt it and WebAssembly can't, so the program may be correct. */
export const isGoLoop = (end: RunEnd): boolean => end.kind === 'stuck' && end.goFunctions !== undefined

/** A race that a Go process reported, with the later access first. A crash on a map shows only one of the two. */
export type DataRace = { node: string; accesses: RacingAccess[] }

/**
 * `code` is the source line. `callee` is the library function that made the access for that line. If the goroutine ran
 * only library code, that line is the library's, and `libraryFunction` contains it.
 */
export type RacingAccess = {
  kind: 'read' | 'write'
  file: string
  line: number
  code?: string | undefined
  callee?: string | undefined
  libraryFunction?: string | undefined
}

/** `node` is empty if no single node is responsible. `while` says what it was running; see the labels below. */
export type AbnormalExit = { at: number; node: string; while: string } & ExitSite

/**
 * `location` is the innermost frame in the learner's code, and its `file` is a base name. In Go, it's a path from the
 * program's folder, and there's no column.
 * `packageName` is set if an npm package has that file.
 */
export type ExitSite = {
  stack: string
  location?: { file: string; line: number; column?: number }
  packageName?: string
}

/** Stops a run from outside, and keeps its first `length` events. */
export type Cutoff = { length: number; end: RunEnd }

/** The end of a run that was stopped from outside, for which no single node is responsible. */
export function createCutoffEnd(cap: CapName, limit: number, at: number): RunEnd {
  return { kind: 'capped', cap, limit, at, node: '', while: '', stack: '' }
}

export const startupLabel = 'starting'
export const timerLabel = 'a timer'
/** The observer's read of a node's state. Only a code recording has it, and only if that read threw. */
export const observerLabel = 'the observer'
export const getHandlerLabel = (messageType: string) => `the handler of "${messageType}"`
/** The observer's request isn't in the trace, so its label must differ from that of a client's read. */
export const getObserverReadLabel = (messageType: string) =>
  `${getHandlerLabel(messageType)} (the workbench's own read)`

/**
 * Stands in for a handler's name in an unhandled rejection.
 * Unhandled rejections are detected only after the run ends, so they can't be attributed to a handler.
 */
export const unhandledRejectionLabel = 'an unawaited promise'

/** The program used something that the sandbox lacks. The run's `error` is that feature's name. */
export const unsupportedFeatureLabel = 'an unsupported feature'

export type CapName =
  | 'messages'
  | 'repeats'
  | 'send-loop'
  | 'trace-size'
  | 'events'
  | 'timers'
  | 'bytes'
  | 'message-bytes'
  | 'log-lines'
  /** One handler logged all of those lines. */
  | 'log-loop'
  | 'step-time'
  /** The run was abandoned, so its trace is never reported. */
  | 'work'
  /** The program needs a realm per node, and the cluster is too large for that. */
  | 'realms'

/** The timestamp or version vector that a store's read returned with an entry. Only tables use it. */
export type StoredVersion = number | VersionVector

/** Siblings with equal values share one entry, which has `siblingVersions` instead of a `version`. */
export type EntryVersions = { version?: StoredVersion; siblingVersions?: StoredVersion[] }
