import type { Message } from '../protocol/message.ts'
import { createRng, type Rng } from '../random.ts'
import type { DropReason, PartitionLinks } from '../trace/event.ts'
import { envelopeBytes } from '../trace/metrics.ts'
import type { Latency, Plan } from '../trace/plan.ts'
import { type Micros, toMicros } from './event-queue.ts'

/** `delays` has one entry per delivered copy of the message. */
export type DeliveryOutcome =
  { kind: 'dropped'; reason: DropReason; by?: string } | { kind: 'delivered'; delays: Micros[] }

type LatencyOverride = { from: number; latency: Latency }

type Link = {
  /** For example, "n1>n2". Links are directed. */
  name: string
  latency: Latency
  /** Created on first use. */
  rng: Rng | undefined
  /** Names of the partitions that currently block this link. */
  partitions: readonly string[]
  /** How many partition changes `partitions` reflects. */
  appliedChanges: number
  sentCount: number
}

type PartitionChange = {
  kind: 'partition' | 'heal'
  name: string
  links: { from: Set<string>; to: Set<string> }[]
}

const noPartitions: readonly string[] = []

const lostOutcome: DeliveryOutcome = { kind: 'dropped', reason: 'loss' }

/** Models latency, loss, duplication, reordering, partitions and the packet limit between nodes. */
export class SimNetwork {
  readonly #plan: Plan
  /** Keyed by sender, then by receiver. */
  readonly #links = new Map<string, Map<string, Link>>()
  /** Each link applies these when it's next used, because a partition of a large cluster blocks millions of links. */
  readonly #partitionChanges: PartitionChange[] = []
  /** Probabilities of the active loss faults, applied in addition to `plan.loss`. */
  readonly #losses: number[] = []
  #latencies: LatencyOverride[] = []

  constructor(plan: Plan) {
    this.#plan = plan
  }

  /** Called when a message is sent. `Simulation` checks for a partition again when it arrives. */
  decideDelivery({ src, dest, body }: Message): DeliveryOutcome {
    const { deliveryDelays, seed, rngIds, loss = 0, duplicate, maxPacketBytes } = this.#plan
    const link = this.#getLink(src, dest)
    link.sentCount++
    if (maxPacketBytes !== undefined && envelopeBytes(src, dest, body) > maxPacketBytes)
      return { kind: 'dropped', reason: 'too-large' }
    if (link.partitions.length > 0)
      return { kind: 'dropped', reason: 'partition', by: link.partitions[0] as string }
    const planned = deliveryDelays?.[`${link.name}#${link.sentCount}`]
    if (planned !== undefined)
      return planned.length === 0 ? lostOutcome : { kind: 'delivered', delays: planned.map(toMicros) }
    link.rng ??= createRng(seed, `link ${rngIds?.[src] ?? src}>${rngIds?.[dest] ?? dest}`)
    const { rng } = link
    const latency = this.#latencies.at(-1)?.latency ?? link.latency
    if (loss > 0 && rng() < loss) return lostOutcome
    for (const probability of this.#losses) if (probability > 0 && rng() < probability) return lostOutcome
    const delays = [this.#sampleDelay(latency, rng)]
    if (duplicate !== undefined && rng() < duplicate) delays.push(this.#sampleDelay(latency, rng))
    return { kind: 'delivered', delays }
  }

  countSent(src: string, dest: string): number {
    return this.#getLink(src, dest).sentCount
  }

  /** Returns the name of a partition that currently blocks the link. */
  findPartition(src: string, dest: string): string | undefined {
    return this.#getLink(src, dest).partitions[0]
  }

  changePartition(kind: PartitionChange['kind'], name: string, links: PartitionLinks): void {
    const sets = links.map(({ from, to }) => ({ from: new Set(from), to: new Set(to) }))
    this.#partitionChanges.push({ kind, name, links: sets })
  }

  addLoss(probability: number): void {
    this.#losses.push(probability)
  }

  removeLoss(probability: number): void {
    this.#losses.splice(this.#losses.indexOf(probability), 1)
  }

  addLatency(override: LatencyOverride): void {
    this.#latencies.push(override)
  }

  /** Compares by value, because extending a plan replaces its fault objects. */
  removeLatency(override: LatencyOverride): void {
    const toKey = ({ from, latency }: LatencyOverride) => JSON.stringify([from, latency])
    const index = this.#latencies.findIndex((other) => toKey(other) === toKey(override))
    this.#latencies = this.#latencies.filter((_, other) => other !== index)
  }

  #sampleDelay(latency: Latency, rng: Rng): Micros {
    const { reorder, reorderMs } = this.#plan
    const base = sampleLatency(latency, rng)
    const reorderDelay = reorder !== undefined && rng() < reorder ? rng() * (reorderMs ?? 0) : 0
    return toMicros(base + reorderDelay)
  }

  #getLink(src: string, dest: string): Link {
    const link = this.#links.get(src)?.get(dest) ?? this.#createLink(src, dest)
    while (link.appliedChanges < this.#partitionChanges.length) {
      const { kind, name, links } = this.#partitionChanges[link.appliedChanges++] as PartitionChange
      if (src === dest || !links.some(({ from, to }) => from.has(src) && to.has(dest))) continue
      link.partitions =
        kind === 'partition' ? [...link.partitions, name] : link.partitions.filter((other) => other !== name)
    }
    return link
  }

  #createLink(src: string, dest: string): Link {
    const name = `${src}>${dest}`
    const latency = this.#plan.links?.[name] ?? this.#plan.latency
    const link = { name, latency, rng: undefined, partitions: noPartitions, appliedChanges: 0, sentCount: 0 }
    this.#links.set(src, (this.#links.get(src) ?? new Map<string, Link>()).set(dest, link))
    return link
  }
}

function sampleLatency(latency: Latency, rng: Rng): number {
  switch (latency.kind) {
    case 'constant':
      return latency.ms
    case 'uniform':
      return latency.min + (latency.max - latency.min) * rng()
    case 'exponential':
      return -latency.mean * Math.log(1 - rng())
  }
}
