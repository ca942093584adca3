import { quoteBigIntegers } from './big-integers.ts'
import type { Body, Json } from './message.ts'

/** What a program was doing that wrote what is no message where only messages may stand, or ended itself. */
export const protocolViolation = 'something that the protocol has no room for'

// Captured before a program beside it can replace them.
const { parse, stringify } = JSON

/** A message as a node wrote it; who it is from goes without saying. */
export type OutgoingMessage = { dest: string; body: Body }

/** The message in a line that a node wrote, or what is wrong with it. */
export function parseMessageLine(line: string, id: string): OutgoingMessage | string {
  let given: unknown
  try {
    given = parse(quoteBigIntegers(line))
  } catch {
    return line.trim().startsWith('{') ? notJson : notAMessage
  }
  if (!isRecord(given)) return notAMessage
  const { src, dest, body } = given
  if (src !== id) return src === undefined ? lacks('src') : otherSource(src, id)
  if (typeof dest !== 'string') return lacks('dest')
  return isRecord(body) ? { dest, body: body as Body } : lacks('body')
}

function isRecord(given: unknown): given is { [field: string]: Json | undefined } {
  return typeof given === 'object' && given !== null && !Array.isArray(given)
}

const longest = 120
export const truncateLine = (text: string) => (text.length > longest ? `${text.slice(0, longest)}…` : text)

const notAMessage =
  'where only messages may stand, a JSON object a line. What is meant for people goes to standard error'
const notJson = 'which is no JSON'
const lacks = (field: string) => `a message without "${field}"`
const otherSource = (src: Json, id: string) =>
  `a message from ${stringify(src)}; a node sends as itself, and this is "${id}"`
