import { type ClusterState, fingerprintState } from './cluster-state.ts'
import type { HistoryCache } from './history-cache.ts'
import { buildSchedule, type Schedule } from './schedule.ts'
import { type SearchConfig, StateSpace } from './state-space.ts'

/** A schedule that ends otherwise than all before it: other answers to clients, or other things shown by some node. */
export type CandidateSchedule = {
  /** By request, the node that got it. */
  requestNodes: string[]
  schedule: Schedule
}

export type SearchStats = {
  /** How many schedules there are, that is, different sequences of choices. */
  schedules: number
  /** So many of them had to be run to their end; all others are like one of these from some moment on. */
  runs: number
  /** How many different things the program's nodes went through. */
  histories: number
  cost: number
  /** False when the effort was used up before the last schedule. */
  isExhaustive: boolean
}

/** A call of the program costs several times as much as a step of the search. */
const effortOfCall = 5

/** Whoever follows a search. */
export type SearchListener = {
  /** Hears of each schedule that ends in a way of its own. */
  onCandidate(ending: CandidateSchedule): void
  /** Called again and again while it goes on. */
  onProgress(soFar: { runs: number; histories: number }): void
}

/** About 50 MB. A cluster that was forgotten is searched again, with the same result. */
const mostKnown = 100_000

class Spent extends Error {}

/** Goes through all schedules of a setting. */
export class ModelChecker {
  readonly #setting: SearchConfig
  readonly #most: number
  readonly #histories: HistoryCache
  readonly #listener: SearchListener
  readonly #endings = new Set<string>()
  #known = new Map<string, number>()
  #steps = 0
  #runs = 0

  /**
   * `most` is how much effort it may take, in steps and calls and not in seconds, so that the result is the same
   * everywhere.
   */
  constructor(setting: SearchConfig, most: number, histories: HistoryCache, listener: SearchListener) {
    this.#setting = setting
    this.#most = most
    this.#histories = histories
    this.#listener = listener
  }

  run(): SearchStats {
    const { plan, requests } = this.#setting
    let schedules = 0
    let isWhole = true
    try {
      for (const at of placings(requests.length, plan.nodes.length)) {
        const choices = new StateSpace(this.#setting, this.#histories, at)
        this.#known = new Map()
        schedules += this.#from(choices.createInitialState(), choices, at)
        this.#steps += choices.transitionCount
      }
    } catch (error) {
      if (!(error instanceof Spent)) throw error
      isWhole = false
    }
    return {
      schedules,
      runs: this.#runs,
      histories: this.#histories.count,
      cost: this.#effort,
      isExhaustive: isWhole,
    }
  }

  get #effort(): number {
    return this.#steps + effortOfCall * this.#histories.calls
  }

  /** How many schedules begin with what has led to this cluster. */
  #from(start: ClusterState, choices: StateSpace, at: number[]): number {
    if (this.#effort + choices.transitionCount > this.#most) throw new Spent()
    this.#listener.onProgress({ runs: this.#runs, histories: this.#histories.count })
    const key = fingerprintState(start)
    const known = this.#known.get(key)
    if (known !== undefined) return known
    let cluster = start
    let options = [start]
    // A loop while there's no choice: a fast timer would overflow the stack.
    while (options.length === 1) {
      cluster = options[0] as ClusterState
      options = choices.isTerminal(cluster) ? [] : [...choices.successors(cluster)]
    }
    let schedules = options.length === 0 ? 1 : 0
    if (options.length === 0) this.#end(cluster, choices, at)
    for (const next of options) schedules += this.#from(next, choices, at)
    if (this.#known.size >= mostKnown) this.#known.clear()
    this.#known.set(key, schedules)
    return schedules
  }

  #end(cluster: ClusterState, choices: StateSpace, at: number[]): void {
    this.#runs++
    const { last, faultFreeAt } = choices.runToCompletion(cluster)
    const accounts = last.histories.map(({ observationId }) => observationId)
    const { plan, network, countsMessages } = this.#setting
    // Checks ask for quick answers, and for few tries, only while a cut stands.
    const inCut = network.cut?.countsTries
      ? last.partitionDrops
      : last.slowReplyMask !== 0 && last.partitionDrops > 0
    const told = `${at} ${last.repliedMask} ${last.slowReplyMask} ${accounts} ${inCut} ${countsMessages && last.sentPerLink}`
    if (this.#endings.has(told)) return
    this.#endings.add(told)
    const nodes = at.map((node) => plan.nodes[node] as string)
    this.#listener.onCandidate({
      requestNodes: nodes,
      schedule: buildSchedule(last.lastChoice, faultFreeAt, network),
    })
  }
}

/** Every way to hand so many requests to so many nodes. */
function placings(requests: number, nodes: number): number[][] {
  if (requests === 0) return [[]]
  return placings(requests - 1, nodes).flatMap((before) =>
    Array.from({ length: nodes }, (_, node) => [...before, node]),
  )
}
