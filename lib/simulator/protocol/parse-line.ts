import { quoteBigIntegers } from './big-integers.ts'
import { type Body, isRecord, type Json, maxIdLength } from './message.ts'

/** The `AbnormalExit.while` label for a program that wrote invalid output or exited. */
export const protocolViolation = 'a protocol violation'

/** The label for a message whose `src` names another participant. Maelstrom accepts such a message. */
export const spoofedSource = 'a message with a spoofed "src"'

/** The label for a missing or invalid `init_ok`. The program has seen none of the messages in the trace. */
export const failedInit = 'a failed "init"'

/** The label for a Go node's exit with a stack trace. Any of its goroutines may have been running. */
export const goPanic = 'a panic'

export const isProtocolViolation = (label: string) =>
  [protocolViolation, spoofedSource, failedInit, goPanic].includes(label)

// Captured before the learner's code can replace them.
const { parse, stringify } = JSON

export type OutgoingMessage = { src: Json; dest: string; body: Body }

/** Parses a line of a node's standard output. On failure, returns a clause to follow "n1 wrote …,". */
export function parseMessageLine(line: string): OutgoingMessage | string {
  let value: unknown
  try {
    value = parse(quoteBigIntegers(line))
  } catch {
    return line.trim().startsWith('{') ? 'which is not valid JSON' : notAMessage
  }
  if (!isRecord(value)) return notAMessage
  const { src, dest, body, id = 0, ...extra } = value
  if (src === undefined) return describeMissingField('src')
  if (typeof dest !== 'string') return describeMissingField('dest')
  if (dest.length > maxIdLength) return 'but its "dest" is too long to be a node ID'
  if (!isRecord(body)) return describeMissingField('body')
  // Maelstrom's schema for messages is closed, apart from an optional integer `id`, which it ignores.
  const [field] = Object.keys(extra)
  if (field !== undefined)
    return `but a message can't have the top-level field ${truncateLine(stringify(field))}. Remove it, or move it into "body"`
  if (!isInteger(id)) return 'but a top-level "id" must be an integer. Remove it, or move it into "body"'
  return { src, dest, body: body as Body }
}

/** A clause to follow a node's ID, about a reply that doesn't name the request `msgId`. */
export function describeUnmatchedReply(
  type: string,
  inReplyTo: Json | undefined,
  msgId: number | undefined,
): string {
  return inReplyTo === undefined
    ? `sent "${type}" without "in_reply_to"`
    : `sent "${type}" with "in_reply_to": ${truncateLine(stringify(inReplyTo))} instead of ${msgId}`
}

export const inReplyToAdvice = `Set "in_reply_to" to the request's "msg_id", or the client ignores the reply`

/** Includes the big integers that `quoteBigIntegers` turned into strings. */
export const isInteger = (value: Json) => Number.isInteger(value) || /^"-?\d{16,}n"$/.test(stringify(value))

const maxLineLength = 120
export const truncateLine = (text: string) =>
  text.length > maxLineLength ? `${text.slice(0, maxLineLength)}…` : text

const notAMessage = 'which is reserved for messages (one JSON object per line). Write logs to standard error'
const describeMissingField = (field: string) => `but the message has no "${field}"`

/** JSON may contain these characters as they are, but Node's readline ends a line at them. */
export const escapeLineSeparators = (json: string): string =>
  json.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')
