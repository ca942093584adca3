import { createRng, type Rng } from '../random.ts'
import type { DropReason, PartitionLinks } from '../trace/event.ts'
import type { Latency, Plan } from '../trace/plan.ts'
import { type Micros, toMicros } from './event-queue.ts'

/** What becomes of a message: dropped, or delivered after each of these delays. */
export type DeliveryOutcome =
  | { kind: 'dropped'; reason: DropReason; by?: string }
  | { kind: 'delivered'; delays: Micros[] }

/** The way from one node to another. */
type Link = {
  /** As plans write it: "n1>n2". */
  name: string
  latency: Latency
  /** Its own, made when first needed. */
  dice: Rng | undefined
  /** The names of the partitions that cut it. */
  cuts: string[]
  /** How many messages were sent on it. */
  sent: number
}

const lost: DeliveryOutcome = { kind: 'dropped', reason: 'loss' }

/** The links between nodes: how slow, how lossy, and which are cut right now. */
export class SimNetwork {
  readonly #plan: Plan
  /** By sender, then by receiver. */
  readonly #links = new Map<string, Map<string, Link>>()
  /** Beside the plan's own. */
  readonly #losses: number[] = []

  constructor(plan: Plan) {
    this.#plan = plan
  }

  /** Decides a message's fate as it is sent. */
  decideDelivery(src: string, dest: string): DeliveryOutcome {
    const { fates, seed, loss = 0, duplicate } = this.#plan
    const link = this.#link(src, dest)
    link.sent++
    if (link.cuts.length > 0) return { kind: 'dropped', reason: 'cut', by: link.cuts[0] as string }
    const planned = fates?.[`${link.name}#${link.sent}`]
    if (planned !== undefined)
      return planned.length === 0 ? lost : { kind: 'delivered', delays: planned.map(toMicros) }
    link.dice ??= createRng(seed, `link ${link.name}`)
    const { dice, latency } = link
    if (loss > 0 && dice() < loss) return lost
    for (const probability of this.#losses) if (probability > 0 && dice() < probability) return lost
    const delays = [this.#delay(latency, dice)]
    if (duplicate !== undefined && dice() < duplicate) delays.push(this.#delay(latency, dice))
    return { kind: 'delivered', delays }
  }

  /** The name of a partition that cuts this link now. */
  findPartition(src: string, dest: string): string | undefined {
    return this.#link(src, dest).cuts[0]
  }

  partition(name: string, links: PartitionLinks): void {
    for (const link of this.#each(links)) link.cuts.push(name)
  }

  heal(name: string, links: PartitionLinks): void {
    for (const link of this.#each(links)) link.cuts = link.cuts.filter((other) => other !== name)
  }

  addLoss(probability: number): void {
    this.#losses.push(probability)
  }

  removeLoss(probability: number): void {
    this.#losses.splice(this.#losses.indexOf(probability), 1)
  }

  #delay(latency: Latency, random: Rng): Micros {
    const { reorder, reorderMs } = this.#plan
    const base = draw(latency, random)
    const held = reorder !== undefined && random() < reorder ? random() * (reorderMs ?? 0) : 0
    return toMicros(base + held)
  }

  #link(src: string, dest: string): Link {
    const from = this.#links.get(src)
    const existing = from?.get(dest)
    if (existing !== undefined) return existing
    const name = `${src}>${dest}`
    const latency = this.#plan.links?.[name] ?? this.#plan.latency
    const link = { name, latency, dice: undefined, cuts: [], sent: 0 }
    this.#links.set(src, (from ?? new Map<string, Link>()).set(dest, link))
    return link
  }

  *#each(links: PartitionLinks): Generator<Link> {
    for (const { from, to } of links) {
      for (const src of from) for (const dest of to) if (src !== dest) yield this.#link(src, dest)
    }
  }
}

function draw(latency: Latency, random: Rng): number {
  switch (latency.kind) {
    case 'constant':
      return latency.ms
    case 'uniform':
      return latency.min + (latency.max - latency.min) * random()
    case 'exponential':
      return -latency.mean * Math.log(1 - random())
  }
}
