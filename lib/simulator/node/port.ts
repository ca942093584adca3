import type { DiscardReason } from '../trace/event.ts'
/** Connects the node runtime to its host: the simulator or a real process. Times are in milliseconds. */
export type NodePort = {
  /** Capturing a stack trace costs more than sending a message. Set this if error locations aren't needed. */
  skipStackTraces?: boolean
  /** How long a stdin/stdout node may take to reply to `init`, if not as long as in Maelstrom. */
  initTimeoutMs?: number | undefined
  /** See `Plan`. */
  readsAlways?: boolean
  id: string
  nodeIds: string[]
  /** Defaults to a copy of `nodeIds` without `id`. A realm must set it, because the default calls an array's method. */
  peers?: string[] | undefined
  /** Sends a copy of `body` with the given IDs. Throws a TypeError with the path of any non-JSON value. */
  send(dest: string, body: object, msgId: number | undefined, inReplyTo: number | undefined): void
  /** Schedules one call to `NodeRuntime.fireTimer`. As in Node.js, a delay of 0 takes 1 ms. */
  setTimer(timer: number, ms: number): void
  clearTimer(timer: number): void
  /** The node's wall-clock time since the Unix epoch. */
  now(): number
  random(): number
  /** Formats `parts` as `console.log` does, and logs the result. */
  print(...parts: unknown[]): void
  log(text: string): void
  /** Reports an uncaught error. The stack of `registeredAt` shows where the handler was registered. */
  fail(error: unknown, activity: string, registeredAt?: Error): void
  /** Reports that the current message reached none of the program's handlers. */
  dropMessage(reason: DiscardReason): void
  /** Reports a reply to a one-way message, which is never sent. */
  discardReply?(request: { src: string }, body: unknown): void
}
