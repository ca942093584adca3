import type { Body, Message } from '../protocol/message.ts'

/** What a simulated node may ask of the simulator. Times are milliseconds. */
export type NodeHost = {
  id: string
  nodeIds: string[]
  /** How large a message may be, in about its bytes; see `copyBody`. */
  maxMessageBytes: number
  /**
   * Puts a body on the network that is a copy nobody else has, and sets its two ids. Throws an Error with a sentence
   * when it cannot be sent, and RunAborted when the run is over, which the caller lets through.
   */
  send(dest: string, body: Body, size: number, msgId: number | undefined, inReplyTo: number | undefined): void
  /** To be called for a body that is larger than that. Throws RunAborted. */
  reportOversizedMessage(): void
  setTimer(timer: number, ms: number): void
  clearTimer(timer: number): void
  now(): number
  /** Milliseconds since the node started, never set back. */
  uptime(): number
  random(): number
  log(text: string): void
  fail(failure: UncaughtError): void
  dropMessage(reason: 'filter' | 'unhandled'): void
}

/** An error that nothing in the program caught: what it said, and where in the program. */
export type UncaughtError = { during: string; error: string; stack: string }

/** One life of the program on one node. */
export type ProgramInstance = {
  /** Evaluates the program and calls what it exports; returns what is wrong when that is not a function. */
  start(): string | undefined
  receive(message: Message, malformed: string | undefined): void
  fireTimer(timer: number): void
  /**
   * Puts requests to their handlers outside the network. `answer` gets a copy of each reply, and the same again while
   * that has not changed; or what is wrong with it. Undefined says that the node cannot be asked yet.
   */
  query(requests: readonly Body[], answer: (index: number, reply: Body | string | undefined) => void): void
  /** Runs every promise callback that is due. */
  drainMicrotasks(): void
  /** Does to a process of its own what the plan does to its node. */
  applyFault?(what: 'crash' | 'pause' | 'resume'): void
  /** The program's own stack at this moment, for naming the line that went too far. */
  captureStack(): string
}

/** A program that can live on any number of nodes, which share nothing. */
export type NodeProgram = { create(host: NodeHost): ProgramInstance }

/** Thrown through the program's own frames to leave it when a cap has ended the run. */
export class RunAborted extends Error {}
