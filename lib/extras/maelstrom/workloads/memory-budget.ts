import { formatNumber } from '../../../common/format.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { buildTopology } from './plan.ts'
import type { TestSettings, TopologyName } from './settings.ts'

// A test must stay under 1 GB. These estimates of V8's heap use were measured on Node.js 20. Unlike actual heap usage,
// they are deterministic, so a seed always stops at the same event.

/** For the trace and its index. The rest of the gigabyte is for garbage and the sandbox. */
export const traceLimitMb = 350
export const traceLimitBytes = traceLimitMb * 2 ** 20
/** For the clients' traffic and the faults. It leaves a third of the trace for messages between nodes. */
const workloadLimitMb = Math.ceil((2 / 3) * traceLimitMb)
/** What a run may add to the workbench's own memory, including the sandbox. Checking the history needs more. */
export const maxRunBytes = 750 * 2 ** 20
/** Each has its own Go runtime and heap. */
export const maxSimulatedGoNodes = 50
/** Maelstrom's guide runs this many nodes on every topology, with programs that send far less than a flood does. */
const maxNodesWithoutFloodLimit = 25

const bytesPerEvent = 130
/** The copy, its temporary arrays and its share of a second index. */
const bytesPerCopiedEvent = 400
/** The index entries and lookup keys of a message. */
const bytesPerMessage = 130
/** The planned operation, and its entries in the index and the checker. */
const bytesPerRequest = 500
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

export function estimatePlanBytes(requests: number): number {
  return requests * bytesPerRequest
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

/** Few programs flood a full mesh. They choose their own peers in it, so it counts as a grid. */
const getFloodTopology = ({ topology }: TestSettings): TopologyName =>
  topology === 'total' ? 'grid' : topology

/** The messages that nodes send if each forwards every new value to all of its neighbors except the sender. */
function countFloodMessages(settings: TestSettings): number {
  const { workload, nodes } = settings
  if (workload !== 'broadcast') return 0
  const links = Object.values(buildTopology(getFloodTopology(settings), nodes)).flat().length
  return Math.ceil((countRequests(settings) / 2) * (links - (nodes - 1)))
}

const formatMb = (bytes: number): string => `${formatNumber(Math.ceil(bytes / 2 ** 20))} MB`

/** Describes the limit that a test exceeds, if any. */
export function describeExceededLimit(settings: TestSettings): string | undefined {
  const { nodes } = settings
  const bytes = estimateWorkloadBytes(settings)
  if (bytes > workloadLimitMb * 2 ** 20)
    return `its requests, replies and faults would take ${formatMb(bytes)}, and the limit is ${workloadLimitMb} MB`
  const messages = countFloodMessages(settings)
  const bytesWithFlood = bytes + messages * bytesPerFloodMessage
  if (nodes > maxNodesWithoutFloodLimit && bytesWithFlood > traceLimitBytes)
    return (
      `flooding ${nodes} nodes on the ${getFloodTopology(settings)} topology takes ${formatNumber(messages)} messages, ` +
      `so its trace would take ${formatMb(bytesWithFlood)}, and the limit is ${traceLimitMb} MB`
    )
  return undefined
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
