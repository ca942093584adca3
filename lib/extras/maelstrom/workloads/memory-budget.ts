import { formatNumber } from '../../../common/format.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { buildTopology } from './plan.ts'
import type { TestSettings } from './settings.ts'

// A test must stay under 1 GB. Unlike V8's actual heap use, these estimates are deterministic, so a seed always stops at
// the same event. They were checked on Node.js 26, against the growth of `heapUsed` after a forced GC, in a fresh process
// that holds a run's plan, trace, index and history. For echo, unique-ids and four kinds of broadcast, each run for 10 s
// and 30 s, the heap was 78% to 106% of the estimate. Only the sum is that close: an event takes about 100 bytes, a
// message's index entries 180 to 320, and a planned request under 200.

/** For the trace and its index. The rest of the gigabyte is for garbage and the sandbox. */
export const traceLimitMb = 350
export const traceLimitBytes = traceLimitMb * 2 ** 20
/** For the clients' traffic and the faults. It leaves a third of the trace for messages between nodes. */
const workloadLimitMb = Math.ceil((2 / 3) * traceLimitMb)
/** What a run may add to the workbench's own memory, including the sandbox. Checking the history needs more. */
export const maxRunBytes = 750 * 2 ** 20
/** Each has its own Go runtime and heap. */
export const maxSimulatedGoNodes = 50

const bytesPerEvent = 130
/** The copy, its temporary arrays and its share of a second index. */
const bytesPerCopiedEvent = 400
/** The index entries and lookup keys of a message. */
const bytesPerMessage = 130
/** The planned operation, and its entries in the index and the checker. */
export const bytesPerRequest = 500
/** Four events and two small bodies. */
const bytesPerExchange = 4 * bytesPerEvent + 2 * bytesPerMessage + 200
/** Two events and a body with a type and a value. */
const bytesPerFloodMessage = 2 * bytesPerEvent + bytesPerMessage + 64
/** An array slot, and the checker's flag for that value. */
const bytesPerElement = 9

export function estimateEventBytes(event: TraceEvent): number {
  if (event.kind === 'log') return bytesPerEvent + 2 * event.text.length
  if (event.kind !== 'send') return bytesPerEvent
  return bytesPerEvent + bytesPerMessage + estimateJsonBytes(event.body as Json)
}

/** Whether there is room for a second copy of the events, with one more for each node and value. */
export function hasRoomForReplicaState({ plan, events }: Trace): boolean {
  const learnEvents = (plan.nodes.length * plan.operations.length) / 2
  const bytes = events.reduce((sum, event) => sum + estimateEventBytes(event) + bytesPerCopiedEvent, 0)
  return bytes + learnEvents * (bytesPerEvent + bytesPerCopiedEvent) <= traceLimitBytes
}

function estimateJsonBytes(value: Json | undefined): number {
  // V8 shares short strings, and stores small integers inline.
  if (typeof value === 'string') return value.length > 10 ? 16 + value.length : 0
  if (typeof value === 'number') return (value | 0) === value ? 0 : 16
  if (typeof value !== 'object' || value === null) return 0
  let bytes = 40
  if (Array.isArray(value)) for (const item of value) bytes += bytesPerElement + estimateJsonBytes(item)
  else {
    let count = 0
    for (const field in value) {
      count++
      bytes += estimateJsonBytes(value[field])
    }
    // An object with many fields is a hash table.
    bytes += count * (count > 16 ? 48 : 12)
  }
  return bytes
}

const countRequests = ({ rate, timeLimitMs }: TestSettings): number => (rate * timeLimitMs) / 1000

/** The part of the trace that doesn't depend on the program: the clients' traffic and the faults. */
function estimateWorkloadBytes(settings: TestSettings): number {
  const { workload, nodes, clients, timeLimitMs, nemesis, nemesisIntervalMs } = settings
  const requests = countRequests(settings)
  const finalReads = workload === 'echo' || workload === 'unique-ids' ? 0 : clients
  // Half of the requests are reads, which return half of the final set on average.
  const setSize = workload === 'broadcast' || workload === 'g-set' ? requests / 2 : 0
  const elements = setSize * (requests / 4 + finalReads)
  // The plan, the trace and the sandbox each hold a partition's links.
  const links = nemesis.includes('partition') ? (3 * nodes ** 2 * timeLimitMs) / (2 * nemesisIntervalMs) : 0
  return (requests + finalReads) * (bytesPerRequest + bytesPerExchange) + (elements + links) * bytesPerElement
}

/** The messages that a value costs if each node forwards it to all of its neighbors except the sender. */
export function countMessagesPerFlood({ topology, nodes }: TestSettings): number {
  return Object.values(buildTopology(topology, nodes)).flat().length - (nodes - 1)
}

function countFloodMessages(settings: TestSettings): number {
  if (settings.workload !== 'broadcast') return 0
  return Math.ceil((countRequests(settings) / 2) * countMessagesPerFlood(settings))
}

const formatMb = (bytes: number): string => `${formatNumber(Math.ceil(bytes / 2 ** 20))} MB`

/** Describes the limit that a test exceeds with any program, if there is one. */
export function describeExceededLimit(settings: TestSettings): string | undefined {
  const bytes = estimateWorkloadBytes(settings)
  if (bytes <= workloadLimitMb * 2 ** 20) return undefined
  return `its requests, replies and faults would take ${formatMb(bytes)}, and the limit is ${workloadLimitMb} MB`
}

/** Describes the limit that a test exceeds if its program floods, if there is one. */
export function describeExceededFloodLimit(settings: TestSettings): string | undefined {
  const { nodes, topology } = settings
  const messages = countFloodMessages(settings)
  const bytes = estimateWorkloadBytes(settings) + messages * bytesPerFloodMessage
  if (bytes <= traceLimitBytes) return undefined
  return (
    `your program sends each value on its own. Flooding ${nodes} nodes on the ${topology} topology takes ` +
    `${formatNumber(messages)} messages, so the trace would take ${formatMb(bytes)}, and the limit is ${traceLimitMb} MB`
  )
}

/** Whether a test is within the limits, with room to spare even if its nodes flood and ack every message. */
function fitsInMemory(settings: TestSettings): boolean {
  const bytes = estimateWorkloadBytes(settings) + countFloodMessages(settings) * bytesPerExchange
  return bytes <= workloadLimitMb * 2 ** 20
}

/** Returns `settings` itself if the test fits in memory, and otherwise the settings of a smaller test that does. */
export function fitToMemory(settings: TestSettings): TestSettings {
  let fitted = settings
  const shrink = (field: 'clients' | 'timeLimitMs' | 'rate', min: number, unit = 1) => {
    while (!fitsInMemory(fitted) && fitted[field] > min)
      fitted = { ...fitted, [field]: Math.max(min, unit * roundDown(Math.ceil(fitted[field] / unit) - 1)) }
  }
  shrink('clients', 1000)
  shrink('timeLimitMs', 10_000, 1000)
  shrink('rate', 1)
  return fitted
}

/** Keeps one significant digit. */
function roundDown(count: number): number {
  const unit = 10 ** (String(count).length - 1)
  return count - (count % unit)
}
