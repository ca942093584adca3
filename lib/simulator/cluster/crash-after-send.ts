import type { Message } from '../protocol/message.ts'

/** `causeId` is the ID of the message's send event. */
export type InFlightMessage = { message: Message; messageId: number; causeId: number }

/** `last` is the node's final message. It is set only if the node must now crash. */
type FlushResult = { sent: InFlightMessage[]; lost: InFlightMessage[]; last: InFlightMessage | undefined }

/**
 * Implements the `crash-after-sending` fault. An armed node's messages are buffered until it finishes handling
 * the current event, because the crash also drops messages sent earlier in that event.
 */
export class CrashAfterSend {
  /** Maps a node to the message type that triggers its crash. */
  readonly #armed = new Map<string, string>()
  #buffer: InFlightMessage[] = []

  arm(node: string, type: string): void {
    this.#armed.set(node, type)
  }

  /** Buffers the message and returns true if its sender is armed. */
  intercept(inFlight: InFlightMessage): boolean {
    if (!this.#armed.has(inFlight.message.src)) return false
    this.#buffer.push(inFlight)
    return true
  }

  /** Flushes the buffer. Returns undefined if it was empty. */
  endEvent(node: string): FlushResult | undefined {
    const buffered = this.#buffer
    if (buffered.length === 0) return undefined
    this.#buffer = []
    const type = this.#armed.get(node)
    const sent = buffered.filter(({ message }) => message.body.type === type)
    const last = sent.at(-1)
    if (last === undefined) return { sent: buffered, lost: [], last }
    this.#armed.delete(node)
    return { sent, lost: buffered.filter((inFlight) => !sent.includes(inFlight)), last }
  }
}
