import { downsample, groupBy, maxBy, sum } from '../common/collections.ts'
import { formatKey, formatValue } from '../common/format.ts'
import { largeMessageBytes } from '../rules/checks/network/heavy-traffic.ts'
import type { Run } from '../rules/checks/run.ts'
import { type Body, isClient, isRecord, isWrite } from '../simulator/protocol/message.ts'
import type { CapName, EventOf } from '../simulator/trace/event.ts'
import { getBodyBytes, readPayload } from '../simulator/trace/lazy-body.ts'
import type { Report } from './report.ts'

export type Growth = NonNullable<Report['growth']>

/** The other caps count things, so a message's size can't explain them. */
const sizeCaps: CapName[] = ['message-bytes', 'bytes', 'trace-size', 'step-time']
const maxSamples = 5
const maxExamples = 3

/** The field that made a stopped run's messages large, if it at least doubled during the run. */
export function findGrowth(run: Run): Growth | undefined {
  const { end } = run.trace
  if (end.kind === 'capped' && !sizeCaps.includes(end.cap)) return undefined
  const messages = downsample(listEverLargerMessages(run), maxSamples)
  const largest = messages.at(-1)?.body
  if (largest === undefined || getBodyBytes(largest) < largeMessageBytes) return undefined
  const path = findLargestField(readPayload(largest))
  const last = readField(largest, path)
  const writes = run.requests().filter(({ request }) => isWrite(request))
  const samples = messages.flatMap(({ at, body }) => {
    const value = readField(body, path)
    if (value === undefined) return []
    return {
      at,
      writes: writes.filter(({ invokedAt }) => invokedAt <= at).length,
      entries: listEntries(value).length,
      bytes: measure(value),
    }
  })
  const lastBytes = measure(last)
  if (!samples.some(({ bytes }) => 2 * bytes <= lastBytes)) return undefined
  const examples = [...groupBy(listEntries(last), (entry) => JSON.stringify(entry)).values()]
    .sort((a, b) => b.length - a.length)
    .slice(0, maxExamples)
    .map((copies) => ({ text: formatValue(copies[0]), copies: copies.length }))
  return { type: largest.type, field: path.map(formatKey).join('.'), samples, examples }
}

/** Takes the type with the most bytes, and keeps each message that was larger than all of those before it. */
function listEverLargerMessages(run: Run): EventOf<'send'>[] {
  const sent = run.events('send').filter(({ src }) => !isClient(src))
  const types = groupBy(sent, ({ body }) => body.type).values()
  const heaviest = maxBy(types, (messages) => sum(messages.map(({ body }) => getBodyBytes(body)))) ?? []
  const byTime = new Map<number, EventOf<'send'>>()
  let maxBytes = 0
  for (const message of heaviest) {
    const bytes = getBodyBytes(message.body)
    if (bytes > maxBytes) byTime.set(message.at, message)
    maxBytes = Math.max(maxBytes, bytes)
  }
  return [...byTime.values()]
}

/** Stops at an object whose size is spread over many keys, because that object is the collection. */
function findLargestField(object: object): string[] {
  const [key = '', value] = maxBy(Object.entries(object), ([, field]) => measure(field)) ?? []
  const minBytes = measure(value) / 3
  const hasLargePart = isRecord(value) && Object.values(value).some((part) => measure(part) > minBytes)
  return hasLargePart ? [key, ...findLargestField(value)] : [key]
}

function readField(body: Body, path: string[]): unknown {
  let value: unknown = readPayload(body)
  for (const key of path) value = isRecord(value) && Object.hasOwn(value, key) ? value[key] : undefined
  return value
}

function listEntries(value: unknown): unknown[] {
  if (isRecord(value)) return Object.entries(value).map(([key, entry]) => ({ [key]: entry }))
  return Array.isArray(value) ? value : [value]
}

const measure = (value: unknown) => Buffer.byteLength(JSON.stringify(value))
