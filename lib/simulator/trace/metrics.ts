import type { Body } from '../protocol/message.ts'
import { getBodyBytes } from './lazy-body.ts'
import type { TraceIndex } from './trace-index.ts'

/**
 * The messages that nodes sent each other, including replies and drops. The interval excludes `to`, so that it never
 * counts a periodic round at both of its ends.
 */
export function measureTraffic({ serverMessages }: TraceIndex, from = 0, to = Number.POSITIVE_INFINITY) {
  const sent = serverMessages.filter(({ event }) => from <= event.at && event.at < to)
  const bytes = sent.reduce((sum, { event }) => sum + envelopeBytes(event.src, event.dest, event.body), 0)
  return { messages: sent.length, bytes }
}

/** UTF-8 length of the message as JSON. */
export function envelopeBytes(src: string, dest: string, body: Body): number {
  // The placeholder for the body takes one byte.
  return Buffer.byteLength(JSON.stringify({ src, dest, body: 0 })) - 1 + getBodyBytes(body)
}
