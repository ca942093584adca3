import { createRng, type Rng } from '../random.ts'
import type { DropReason, PartitionLinks } from '../trace/event.ts'
import type { Latency, Plan } from '../trace/plan.ts'
import { type Micros, toMicros } from './event-queue.ts'

/** `delays` has one entry per delivered copy of the message. */
export type DeliveryOutcome =
  | { kind: 'dropped'; reason: DropReason; by?: string }
  | { kind: 'delivered'; delays: Micros[] }

type LatencyOverride = { from: number; latency: Latency }

type Link = {
  /** For example, "n1>n2". Links are directed. */
  name: string
  latency: Latency
  /** Created on first use. */
  rng: Rng | undefined
  /** Names of the partitions that currently block this link. */
  partitions: string[]
  sentCount: number
}

const lostOutcome: DeliveryOutcome = { kind: 'dropped', reason: 'loss' }

/** Models latency, loss, duplication, reordering and partitions between nodes. */
export class SimNetwork {
  readonly #plan: Plan
  /** Keyed by sender, then by receiver. */
  readonly #links = new Map<string, Map<string, Link>>()
  /** Probabilities of the active loss faults, applied in addition to `plan.loss`. */
  readonly #losses: number[] = []
  #latencies: LatencyOverride[] = []

  constructor(plan: Plan) {
    this.#plan = plan
  }

  /** Called when a message is sent. `Simulation` checks for a partition again when it arrives. */
  decideDelivery(src: string, dest: string): DeliveryOutcome {
    const { deliveryDelays: deliveryOverrides, seed, rngIds, loss = 0, duplicate } = this.#plan
    const link = this.#getLink(src, dest)
    link.sentCount++
    if (link.partitions.length > 0)
      return { kind: 'dropped', reason: 'partition', by: link.partitions[0] as string }
    const planned = deliveryOverrides?.[`${link.name}#${link.sentCount}`]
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

  partition(name: string, links: PartitionLinks): void {
    for (const link of this.#expandLinks(links)) link.partitions.push(name)
  }

  heal(name: string, links: PartitionLinks): void {
    for (const link of this.#expandLinks(links))
      link.partitions = link.partitions.filter((other) => other !== name)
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
    const from = this.#links.get(src)
    const existing = from?.get(dest)
    if (existing !== undefined) return existing
    const name = `${src}>${dest}`
    const latency = this.#plan.links?.[name] ?? this.#plan.latency
    const link = { name, latency, rng: undefined, partitions: [], sentCount: 0 }
    this.#links.set(src, (from ?? new Map<string, Link>()).set(dest, link))
    return link
  }

  *#expandLinks(links: PartitionLinks): Generator<Link> {
    for (const { from, to } of links) {
      for (const src of from) for (const dest of to) if (src !== dest) yield this.#getLink(src, dest)
    }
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
