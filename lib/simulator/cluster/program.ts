import type { Body, Message } from '../protocol/message.ts'
import type { DiscardReason } from '../trace/event.ts'

/** The services that the simulator provides to a program. Times are in milliseconds. */
export type NodeHost = {
  id: string
  nodeIds: string[]
  /** Starts at 1, and increases with each restart. */
  incarnation: number
  /** Compared with the size estimate from `copyBody`. */
  maxMessageBytes: number
  initTimeoutMs?: number | undefined
  /**
   * Takes ownership of `body`, sets its IDs and sends it. Throws if `dest` can't be an ID. Throws `RunAborted`
   * if the run has ended, which the caller must propagate.
   */
  send(dest: string, body: Body, size: number, msgId: number | undefined, inReplyTo: number | undefined): void
  /** Reports a body larger than `maxMessageBytes`. Throws `RunAborted`. */
  reportOversizedMessage(): void
  setTimer(timer: number, ms: number): void
  clearTimer(timer: number): void
  now(): number
  /** Monotonic time. Each node counts from its own origin, and from 0 after a restart. */
  uptime(): number
  random(): number
  /** `frame` is the caller's position in the bundle. */
  log(text: string, frame?: string): void
  /** False if the next log would be discarded, so formatting it would be wasted. */
  keepsLogs(): boolean
  /** Reports a line that never reached `log`, because of the run's limit, or else because of the node's `nodeLimit`. */
  dropLog(nodeLimit?: number): void
  /** See `Plan`. */
  keepsLibraryLogs: boolean
  readsAlways: boolean
  fail(failure: UncaughtError): void
  dropMessage(reason: DiscardReason): void
}

/** `during` names the handler or timer that was running. */
export type UncaughtError = { during: string; error: string; stack: string }

/** A program running on one node, from startup until the node crashes. */
export type ProgramInstance = {
  /** Evaluates the program and calls its export. Returns an error message if the export isn't a function. */
  start(): string | undefined
  receive(message: Message, contractViolation: string | undefined): void
  fireTimer(timer: number): void
  /** With `hasOneWakeUp`, a timer that must fire before the next message, because that message would otherwise run it. */
  findDueTimer?: (() => number | undefined) | undefined
  /**
   * Calls handlers directly, bypassing the network. `onReply` receives a copy of each reply (the same object as
   * last time if it is unchanged), an error message if the reply is invalid, or undefined if the node isn't
   * ready.
   */
  query(requests: readonly Body[], onReply: (index: number, reply: Body | string | undefined) => void): void
  drainMicrotasks(): void
  /** Applies a fault to the OS process, for programs that run in one. */
  applyFault?(fault: 'crash' | 'pause' | 'resume'): void
  /** Used to locate the line that exceeded a resource cap. */
  captureStack(): string
}

/** Creates isolated instances of a program. */
export type NodeProgram = {
  create(host: NodeHost): ProgramInstance
  /**
   * A stdin/stdout node may set a timer for any input, so one that the observer's read leaves running isn't a side effect.
   * It may also exit on a request that it doesn't know, so it gets only the polls in the contract.
   */
  readonly usesStdio?: boolean | undefined
  /** Go keeps its own timers, and sets one of ours for the earliest. Moving that would delay the others. */
  readonly hasOneWakeUp?: boolean | undefined
}

/** Unwinds the program's stack after a resource cap ends the run. */
export class RunAborted extends Error {}
