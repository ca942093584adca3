import type { Body, Json, Value } from '../protocol/message.ts'

/**
 * One thing that happened in a run. Times are simulated milliseconds since the run began, exact to
 * the microsecond. `cause` is the id of the event that made this one happen; following causes
 * backwards is how a value's path, or the reason it was lost, is found. Ids count up from 0
 * and are the event's index in `Trace.events`.
 */
export type TraceEvent = { id: number; at: number; cause?: number } & (
  | { kind: 'start'; node: string; again: boolean }
  | { kind: 'crash'; node: string }
  | { kind: 'pause'; node: string }
  | { kind: 'resume'; node: string }
  | { kind: 'clock'; node: string; stepMs: number }
  | { kind: 'cut'; name: string; links: PartitionLinks }
  | { kind: 'heal'; name: string }
  /** A message leaves `src`. `message` numbers it; a duplicated message is delivered twice under one number. */
  | { kind: 'send'; message: number; src: string; dest: string; body: Body }
  | { kind: 'deliver'; message: number; src: string; dest: string }
  | { kind: 'drop'; message: number; src: string; dest: string; reason: DropReason; by?: string }
  | { kind: 'timer'; node: string }
  /** The observer saw a value appear in, or vanish from, the node's answer. */
  | { kind: 'learn'; node: string; value: Value; record?: ReplicaRecord }
  | { kind: 'forget'; node: string; value: Value; record?: ReplicaRecord }
  /** The observer saw a value more than once in one answer. */
  | { kind: 'repeat'; node: string; value: Value; record?: ReplicaRecord }
  /** The observer could not use the node's answer, or asking it changed something. */
  | { kind: 'unreadable'; node: string; problem: string }
  | { kind: 'log'; node: string; text: string }
  /** A client gave up waiting for the answer to message `message`. */
  | { kind: 'give-up'; message: number; src: string; dest: string }
)

/**
 * One entry of structured replica state: `{ key, value }` in a store, or the observed columns of a table such as a
 * membership list. An event that has a record uses `value` as the entry's ID and label. Never parse that ID.
 */
export type ReplicaRecord = { [field: string]: Json }

export type TraceEventKind = TraceEvent['kind']
export type EventOf<K extends TraceEventKind> = Extract<TraceEvent, { kind: K }>

/**
 * `loss`: the network's dice; `cut`: a partition, named in `by`; `crashed`: nobody was there; `sender-crashed`: its
 * sender went down before it left; `filter`: the program's own node.filter.
 */
export type DropReason =
  | 'loss'
  | 'cut'
  | 'crashed'
  | 'sender-crashed'
  | 'filter'
  | 'unhandled'
  | 'no-such-node'

/** Directed links that a partition cuts: from each node of `from` to each of `to`. */
export type PartitionLinks = { from: string[]; to: string[] }[]

/** How a run ended. `failure` is present when the program, not the clock, ended it. */
export type RunEnd =
  /** Simulated time was up, or nothing was left to happen. */
  | { kind: 'finished'; at: number }
  /** A cap on messages, events, timers or bytes ended a runaway. */
  | ({ kind: 'capped'; cap: CapName; limit: number } & AbnormalExit)
  /** The file exports no function to run. */
  | { kind: 'no-program'; at: number; detail: string }
  | ({ kind: 'threw'; error: string } & AbnormalExit)
  | ({ kind: 'stuck' } & AbnormalExit)
  | ({ kind: 'out-of-memory'; limitMb: number } & AbnormalExit)

/** `node` is empty if no single node is responsible. `while` says what it was running; see the labels below. */
export type AbnormalExit = { at: number; node: string; while: string } & ExitSite

/** `location` is the innermost frame in the learner's code, and its `file` is a base name. */
export type ExitSite = { stack: string; location?: { file: string; line: number; column: number } }

export const startupLabel = 'starting'
export const timerLabel = 'a timer'
export const getHandlerLabel = (messageType: string) => `the handler of "${messageType}"`

/** Where a rejection comes from that nobody handled; it is noticed only once the run is over. */
export const unhandledRejectionLabel = 'a promise that nothing waited for'

export type CapName = 'messages' | 'repeats' | 'events' | 'timers' | 'bytes' | 'message-bytes' | 'log-lines'
