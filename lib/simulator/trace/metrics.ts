import type { Body } from '../protocol/message.ts'
import { getBodyBytes } from './lazy-body.ts'
import type { SentMessage } from './trace-index.ts'

export const getMessageBytes = ({ event }: SentMessage) => envelopeBytes(event.src, event.dest, event.body)

/** UTF-8 length of the message as JSON. */
export function envelopeBytes(src: string, dest: string, body: Body): number {
  // The placeholder for the body takes one byte.
  return Buffer.byteLength(JSON.stringify({ src, dest, body: 0 })) - 1 + getBodyBytes(body)
}
