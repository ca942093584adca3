import type { Body } from '../protocol/message.ts'
import { type Micros, toMicros } from '../sim/queue.ts'
import type { Plan } from '../trace/plan.ts'
import { type Alarm, type Cluster, canCome, copyOf, type Letter, momentOf } from './cluster.ts'
import type { Histories } from './histories.ts'
import { Moves } from './moves.ts'
import type { Network } from './schedule.ts'
import { settle } from './settle.ts'

/** What is searched: every schedule of a cluster of this size. */
export type Setting = {
  /** Nodes, topology, and how to see what a node knows. What happens in the run is for the search to choose. */
  plan: Plan
  network: Network
  /** What clients ask, each at any node and at any time. */
  requests: Body[]
  /** Whether they're made in the order of the list. */
  inOrder?: boolean
  /** Whether schedules that differ only in how many messages cross each link are judged separately. */
  countsMessages?: boolean
  /** How many things may go wrong. */
  faults: number
  /** Faults hit only the first so many messages on a link. Once a link has carried more, no cut or request is placed. */
  messages: number
  /** So long after the last choice all is to be well. */
  settleMs: number
  /** A later answer is told from one in time. */
  answerWithinMs: number
}

/** After so many ticks in a row that changed nothing it makes no difference whether something comes now or later. */
const idleTicks = 2

/** Less than a moment, and enough for all requests, one after the other. */
const justBefore: Micros = 800

/** What there is to choose at each moment of a cluster. `at` says, by request, which node gets it. */
export class Choices {
  readonly #setting: Setting
  readonly #moves: Moves
  readonly #at: readonly number[]

  constructor(setting: Setting, histories: Histories, at: readonly number[]) {
    this.#setting = setting
    this.#moves = new Moves(setting.plan.nodes, histories, setting.network, setting.answerWithinMs)
    this.#at = at
  }

  get moves(): number {
    return this.#moves.count
  }

  begin(): Cluster {
    const { faults, requests, plan } = this.#setting
    const topology = plan.topology && { type: 'topology', topology: plan.topology }
    return this.#moves.begin(faults, requests.length, topology)
  }

  /** Whether there is nothing left to choose. */
  isOver({ faults, late, askedAt, sent, due, histories, now }: Cluster): boolean {
    const { messages, settleMs, network } = this.#setting
    if (histories.some(({ outcome }) => outcome.isOver)) return true
    // Past the bound, only the fates of earlier messages are still open.
    if (sent.some((count) => count > messages))
      return (
        late.length === 0 &&
        (faults === 0 || !due.some((one) => one.kind === 'message' && one.place <= messages))
      )
    const isAsked = askedAt.every((at) => at !== undefined)
    const hasRaces = network.lateMs === undefined && histories.length > 2
    if (isAsked && late.length === 0 && ((faults === 0 && !hasRaces) || due.length === 0)) return true
    return momentOf(now) > momentOf(Math.max(0, ...askedAt.map((at) => at ?? 0))) + settleMs
  }

  /** What the cluster may be after the next thing that happens. */
  *after(cluster: Cluster): Generator<Cluster> {
    const moves = this.#moves
    const next = moves.upcoming(cluster)
    const isQuiet = isLater(next, cluster.now)
    /** What happens to two nodes at one moment is the same in either order, so only one of them is tried. */
    const isTurnOf = (node: number) => isQuiet || (next?.kind === 'message' && next.to === node)
    const overdue = isQuiet ? cluster.late.find(({ latest }) => isLater(next, latest)) : undefined
    const isOpen = cluster.sent.every((count) => count <= this.#setting.messages)
    if (isOpen && cluster.idle <= idleTicks * cluster.histories.length)
      yield* this.#asks(cluster, next, isTurnOf)
    if (overdue !== undefined) yield moves.release(cluster, overdue)
    else if (next !== undefined) yield* this.#fatesOf(next, cluster)
    for (const [place, letter] of cluster.late.entries()) {
      const isFirst = cluster.late.findIndex(({ id }) => id === letter.id) === place
      if (letter !== overdue && isFirst && canCome(letter, cluster) && isTurnOf(letter.to))
        yield moves.release(cluster, letter)
    }
    if (isOpen && isQuiet && cluster.faults > 0 && cluster.cut === undefined && cluster.idle === 0)
      for (const which of moves.cuts.keys()) yield moves.cutOff(worse(cluster), which)
  }

  /**
   * Nothing goes wrong any more, clients ask at once what they have not asked yet, and time goes on until all is well or
   * should be.
   */
  end(cluster: Cluster): { last: Cluster; calmAt: Micros } {
    let calm = cluster
    for (
      let next = this.#moves.upcoming(calm);
      next !== undefined && !isLater(next, cluster.now);
      next = this.#moves.upcoming(calm)
    )
      calm = this.#moves.pass(calm, next)
    for (const [request, body] of this.#setting.requests.entries())
      if (calm.askedAt[request] === undefined) calm = this.#ask(calm, request, body, calm.now + 1)
    while (calm.late[0] !== undefined) calm = this.#moves.release(calm, calm.late[0])
    const calmAt = Math.max(calm.now, calm.cut?.until ?? 0)
    return { last: settle(calm, this.#moves, calmAt + toMicros(this.#setting.settleMs)), calmAt }
  }

  *#fatesOf(next: Letter | Alarm, cluster: Cluster): Generator<Cluster> {
    const moves = this.#moves
    yield moves.pass(cluster, next)
    if (next.kind !== 'message') return
    const { loses, doubles, lateMs } = this.#setting.network
    // Where messages can be late, that fault covers these orders.
    if (lateMs === undefined) for (const rival of rivalsOf(next, cluster)) yield moves.pass(cluster, rival)
    if (cluster.faults === 0 || next.place > this.#setting.messages) return
    if (loses) yield moves.lose(worse(cluster), next)
    if (lateMs !== undefined) yield moves.hold(worse(cluster), next)
    if (doubles) yield moves.pass(worse(cluster), next, { doubled: true })
  }

  /** A client asks at once, or just before the next thing, so that what is sent then is on its way meanwhile. */
  *#asks(
    cluster: Cluster,
    next: Letter | Alarm | undefined,
    isTurnOf: (node: number) => boolean,
  ): Generator<Cluster> {
    const { latencyMs } = this.#setting.network
    const isFar = next !== undefined && momentOf(next.at) - momentOf(cluster.now) > latencyMs
    for (const [request, body] of this.#setting.requests.entries()) {
      if (cluster.askedAt[request] !== undefined) continue
      if (isTurnOf(this.#at[request] as number)) yield this.#ask(cluster, request, body, cluster.now + 1)
      if (isFar) yield this.#ask(cluster, request, body, next.at - justBefore)
      if (this.#setting.inOrder) return
    }
  }

  #ask(cluster: Cluster, request: number, body: Body, at: Micros): Cluster {
    return this.#moves.ask(cluster, request, this.#at[request] as number, body, at)
  }
}

/** From each other sender, the first message that reaches the same node at the same moment, before any timer. */
function rivalsOf(first: Letter, { due, now }: Cluster): Letter[] {
  const timerAt = due.find(({ kind }) => kind === 'timer')?.at ?? Number.POSITIVE_INFINITY
  const letters = [first]
  for (const one of due) {
    if (isLater(one, first.at) || Math.max(one.at, now + 1) >= timerAt) break
    if (one.kind !== 'message' || one.to !== first.to) continue
    if (letters.every(({ message }) => message.src !== one.message.src)) letters.push(one)
  }
  return letters.slice(1)
}

function isLater(next: { at: Micros } | undefined, time: Micros): boolean {
  return next === undefined || momentOf(next.at) > momentOf(time)
}

function worse(cluster: Cluster): Cluster {
  const next = copyOf(cluster)
  next.faults--
  return next
}
