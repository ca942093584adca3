import { formatValue, memoizePerRun, type Run, type Step, step } from '#checks'
import { type EventOf, isClient, isForward, type Json, type SentMessage, type Value } from '#trace'
import { createFanoutLookup } from './configured-fanout.ts'

/** A node's first receipt of a value, and the messages that it sent to forward that value. */
export type Wave = {
  node: string
  value: Value
  /** The source node, or undefined if a client sent the value. */
  from: string | undefined
  receipt: EventOf<'deliver'>
  /** The node's fanout at the time of receipt. */
  fanout: number
  sends: SentMessage[]
}

export type Waves = {
  /** In order of receipt. */
  waves: Wave[]
  /** Forwards that aren't well-formed `gossip` messages. */
  malformed: SentMessage[]
  /** Gossip carrying a value that the sender hadn't received. */
  phantoms: SentMessage[]
}

export function getGossipValue({ event: { body } }: SentMessage): Value | undefined {
  return body.type === 'gossip' && isValue(body.message) ? body.message : undefined
}

export const findWaves = memoizePerRun((run): Waves => {
  const { trace, index } = run
  const fanoutAt = createFanoutLookup(run)
  const result: Waves = { waves: [], malformed: [], phantoms: [] }
  const byNode = new Map<string, Map<Value, Wave>>(trace.plan.nodes.map((node) => [node, new Map()]))
  for (const event of trace.events) {
    if (event.kind === 'deliver') {
      const sent = index.sent[event.message]
      const value = sent === undefined ? undefined : getDeliveredValue(sent)
      const waves = byNode.get(event.dest)
      if (value === undefined || waves === undefined || waves.has(value)) continue
      const { dest: node, src } = event
      const from = isClient(src) ? undefined : src
      const wave = { node, value, from, receipt: event, fanout: fanoutAt(node, event.id), sends: [] }
      waves.set(value, wave)
      result.waves.push(wave)
    } else if (event.kind === 'send' && !isClient(event.src) && !isClient(event.dest)) {
      const sent = index.sent[event.message]
      if (sent === undefined || !isForward(sent)) continue
      const value = getGossipValue(sent)
      if (value === undefined) result.malformed.push(sent)
      else (byNode.get(event.src)?.get(value)?.sends ?? result.phantoms).push(sent)
    }
  }
  return result
})

function getDeliveredValue(sent: SentMessage): Value | undefined {
  const { src, body } = sent.event
  if (!isClient(src)) return sent.isReply ? undefined : getGossipValue(sent)
  return body.type === 'broadcast' ? (body.message as Value) : undefined
}

export function describeReceipt({ node, value, receipt }: Wave): Step {
  return step.event(receipt, `${node} first received ${formatValue(value)}, from ${receipt.src}.`, value)
}

/** The eligible targets: every node except the sender and its source. */
export function getCandidates({ trace }: Run, { node, from }: Wave): string[] {
  return trace.plan.nodes.filter((other) => other !== node && other !== from)
}

/** The fanout, capped at the number of candidates. */
export function getExpectedSize({ trace }: Run, { from, fanout }: Wave): number {
  return Math.min(fanout, trace.plan.nodes.length - (from === undefined ? 1 : 2))
}

/** Whether the wave went to the expected number of distinct, eligible peers. */
export function isValidWave(run: Run, wave: Wave): boolean {
  const dests = new Set(wave.sends.map(({ event }) => event.dest))
  const size = getExpectedSize(run, wave)
  const isAllowed = !dests.has(wave.node) && (wave.from === undefined || !dests.has(wave.from))
  return isAllowed && dests.size === size && wave.sends.length === size
}

export function isValue(json: Json | undefined): json is Value {
  return typeof json === 'string' || typeof json === 'number'
}
