import { type Body, isClient, type Message } from '../protocol/message.ts'
import { type Micros, toMicros } from '../sim/queue.ts'
import type { Links } from '../trace/event.ts'
import { type Alarm, type Cluster, copyOf, type Letter } from './cluster.ts'
import { areCut, possibleCuts } from './cuts.ts'
import type { Happening } from './happening.ts'
import type { Histories, History } from './histories.ts'
import type { Network } from './schedule.ts'

/**
 * Everything that can happen to a cluster. Each move makes a new one, and does what the simulator does: a message takes
 * the usual time and so many microseconds more as it needs for a turn of its own, and a timer keeps its time.
 */
export class Moves {
  readonly cuts: Links[]
  /** How many things have happened to nodes, in all clusters together. */
  count = 0
  readonly #nodes: readonly string[]
  readonly #histories: Histories
  readonly #latency: Micros
  readonly #lateness: Micros
  readonly #cutFor: Micros
  readonly #answerWithin: Micros

  constructor(nodes: readonly string[], histories: Histories, network: Network, answerWithinMs: number) {
    this.#nodes = nodes
    this.#histories = histories
    this.#latency = toMicros(network.latencyMs)
    this.#lateness = toMicros(network.lateMs ?? 0)
    this.#cutFor = toMicros(network.cut?.ms ?? 0)
    this.#answerWithin = toMicros(answerWithinMs)
    this.cuts = possibleCuts(nodes, network)
  }

  /** All nodes have started, and know their neighbours if they are to. */
  begin(faults: number, requests: number, topology: Body | undefined): Cluster {
    const histories = this.#nodes.map((_, node) => this.#histories.begin(node))
    const cluster: Cluster = {
      ...{ now: 0, histories, due: [], late: [] },
      askedAt: Array.from({ length: requests }, () => undefined),
      ...{ answered: 0, slow: 0, blocked: 0, cut: undefined, faults },
      sent: this.#nodes.flatMap(() => this.#nodes.map(() => 0)),
      ...{ idle: 0, choices: undefined },
    }
    for (const history of histories) this.#took(cluster, history, 0)
    for (const [node, dest] of topology === undefined ? [] : this.#nodes.entries()) {
      const message = { src: 'c0', dest, body: { ...topology, msg_id: node + 1 } as Body }
      this.#happens(cluster, node, 0, { kind: 'message', message }, 0)
    }
    // Where there is time, the first request comes at 1 ms and not at 0.001.
    const [first] = cluster.due
    if (first === undefined || first.at > 2 * firstAsk) cluster.now = firstAsk - 1
    return copyOf(cluster)
  }

  ask(cluster: Cluster, request: number, node: number, body: Body, at: Micros): Cluster {
    const next = copyOf(cluster)
    next.askedAt = cluster.askedAt.with(request, at)
    next.choices = { kind: 'asked', request, at, before: cluster.choices }
    const dest = this.#nodes[node] as string
    const message = { src: `c${request + 1}`, dest, body: { ...body, msg_id: 1 } }
    this.#happens(next, node, -1 - request, { kind: 'message', message }, at)
    return next
  }

  /** What comes next if nothing is done about it. Timers keep their time, so a message may have to let them go first. */
  upcoming({ due, now }: Cluster): Letter | Alarm | undefined {
    const [first] = due
    if (first === undefined || first.kind === 'timer') return first
    const arrival = arrivalOf(first, now)
    return due.find((one) => one.kind === 'timer' && one.at <= arrival) ?? first
  }

  /** Lets it happen. Of a letter that is `doubled` a copy is still to come. */
  pass(cluster: Cluster, what: Letter | Alarm, { doubled = false } = {}): Cluster {
    const next = copyOf(cluster)
    next.due = without(cluster.due, what)
    if (what.kind === 'timer') {
      const { at, to, timer } = what
      this.#happens(next, to, timer, what, at)
      return next
    }
    const at = arrivalOf(what, cluster.now)
    this.#deliver(next, what, at)
    if (doubled) next.late = [...cluster.late, heldBack(what, next)]
    return next
  }

  lose(cluster: Cluster, letter: Letter): Cluster {
    const next = copyOf(cluster)
    next.due = without(cluster.due, letter)
    next.choices = { kind: 'lost', letter, before: cluster.choices }
    return next
  }

  /** Keeps a letter back, to be delivered when it is chosen. */
  hold(cluster: Cluster, letter: Letter): Cluster {
    const next = copyOf(cluster)
    next.now = arrivalOf(letter, cluster.now)
    next.due = without(cluster.due, letter)
    next.late = [...cluster.late, heldBack(letter, next)]
    return next
  }

  release(cluster: Cluster, letter: Letter): Cluster {
    const next = copyOf(cluster)
    next.late = without(cluster.late, letter)
    this.#deliver(next, letter, cluster.now + 1)
    return next
  }

  /** Begins one of the possible cuts. */
  cutOff(cluster: Cluster, which: number): Cluster {
    const next = copyOf(cluster)
    const from = cluster.now + 1
    const to = from + this.#cutFor
    next.now = from
    next.cut = { which, until: to }
    next.choices = { kind: 'cut', from, to, links: this.cuts[which] as Links, before: cluster.choices }
    return next
  }

  // These change a cluster that is being made.

  #deliver(next: Cluster, letter: Letter, at: Micros): void {
    const { message, to, id } = letter
    next.choices = { kind: 'arrived', letter, at, before: next.choices }
    if (this.#isCut(next, message, at)) next.now = at
    else this.#happens(next, to, id, letter, at)
  }

  #happens(next: Cluster, node: number, key: number, happening: Happening, at: Micros): void {
    this.count++
    const history = this.#histories.next(next.histories[node] as History, key, happening, at)
    next.histories = next.histories.with(node, history)
    this.#took(next, history, at)
  }

  /** Puts what a node did at last into the whole. */
  #took(next: Cluster, { node, happening, outcome, sent: ids }: History, at: Micros): void {
    const { sent, set, cleared, noticed } = outcome
    const isIdle = happening.kind === 'timer' && sent.length === 0 && noticed.length === 0
    next.idle = isIdle ? next.idle + 1 : 0
    next.now = at
    if (next.cut !== undefined && next.cut.until <= at) next.cut = undefined
    if (cleared.length > 0)
      next.due = next.due.filter(
        (one) => one.kind !== 'timer' || one.to !== node || !cleared.includes(one.timer),
      )
    if (sent.length + set.length === 0) return
    const due = [...next.due]
    for (const [place, message] of sent.entries()) this.#send(next, due, node, message, ids[place] as number)
    for (const { timer, wait } of set) put(due, { kind: 'timer', at: at + wait, to: node, timer })
    next.due = due
  }

  #send(next: Cluster, due: (Letter | Alarm)[], from: number, message: Message, id: number): void {
    const { now: sentAt } = next
    if (isClient(message.dest)) {
      const request = Number(message.dest.slice(1)) - 1
      const askedAt = next.askedAt[request]
      if (askedAt === undefined || (next.answered & (1 << request)) !== 0) return
      next.answered |= 1 << request
      if (sentAt > askedAt + this.#answerWithin) next.slow |= 1 << request
      return
    }
    const to = this.#nodes.indexOf(message.dest)
    if (to < 0) return
    const link = from * this.#nodes.length + to
    const place = (next.sent[link] as number) + 1
    next.sent = next.sent.with(link, place)
    if (this.#isCut(next, message, sentAt)) {
      next.blocked++
      return
    }
    const at = sentAt + this.#latency
    put(due, {
      kind: 'message',
      at,
      latest: at + this.#lateness,
      to,
      id,
      message,
      sentAt,
      place,
      after: undefined,
    })
  }

  #isCut({ cut }: Cluster, { src, dest }: Message, at: Micros): boolean {
    return cut !== undefined && at < cut.until && areCut(this.cuts[cut.which] as Links, src, dest)
  }
}

const firstAsk: Micros = 1000

/** No two messages arrive at one time: which comes first would be left to the simulator. */
function arrivalOf({ at }: Letter, now: Micros): Micros {
  return Math.max(at, now + 1)
}

function heldBack(letter: Letter, { now, histories }: Cluster): Letter {
  const { kind, latest, to, id, message, sentAt, place } = letter
  return { kind, at: now, latest, to, id, message, sentAt, place, after: histories[to]?.id }
}

function without<Item>(list: readonly Item[], item: Item): Item[] {
  const rest: Item[] = []
  for (const one of list) if (one !== item) rest.push(one)
  return rest
}

/** Behind all that is due at the same time. */
function put(due: (Letter | Alarm)[], one: Letter | Alarm): void {
  let place = due.push(one) - 1
  for (; place > 0 && (due[place - 1] as Letter | Alarm).at > one.at; place--)
    due[place] = due[place - 1] as Letter | Alarm
  due[place] = one
}
