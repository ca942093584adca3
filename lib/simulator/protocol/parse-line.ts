import { quoteBigIntegers } from './big-integers.ts'
import { type Body, isRecord } from './message.ts'

/** The `AbnormalExit.while` label for a program that wrote invalid output or exited. */
export const protocolViolation = 'a protocol violation'

// Captured before the learner's code can replace them.
const { parse, stringify } = JSON

export type OutgoingMessage = { dest: string; body: Body }

/** Parses a line of a node's standard output. On failure, returns a clause to follow "n1 wrote …,". */
export function parseMessageLine(line: string, nodeId: string): OutgoingMessage | string {
  let value: unknown
  try {
    value = parse(quoteBigIntegers(line))
  } catch {
    return line.trim().startsWith('{') ? 'which is not valid JSON' : notAMessage
  }
  if (!isRecord(value)) return notAMessage
  const { src, dest, body } = value
  if (src === undefined) return describeMissingField('src')
  if (src !== nodeId) return `but "src" must be "${nodeId}", not ${stringify(src)}`
  if (typeof dest !== 'string') return describeMissingField('dest')
  return isRecord(body) ? { dest, body: body as Body } : describeMissingField('body')
}

const maxLineLength = 120
export const truncateLine = (text: string) =>
  text.length > maxLineLength ? `${text.slice(0, maxLineLength)}…` : text

const notAMessage = 'which is reserved for messages (one JSON object per line). Write logs to standard error'
const describeMissingField = (field: string) => `but the message has no "${field}"`
