import { Choices, type Setting } from './choices.ts'
import { type Cluster, keyOf } from './cluster.ts'
import type { Histories } from './histories.ts'
import { type Schedule, scheduleOf } from './schedule.ts'

/** A schedule that ends otherwise than all before it: other answers to clients, or other things shown by some node. */
export type Ending = {
  /** By request, the node that got it. */
  at: string[]
  schedule: Schedule
}

export type Figures = {
  /** How many schedules there are, that is, different sequences of choices. */
  schedules: number
  /** So many of them had to be run to their end; all others are like one of these from some moment on. */
  runs: number
  /** How many different things the program's nodes went through. */
  histories: number
  effort: number
  /** False when the effort was used up before the last schedule. */
  isWhole: boolean
}

/** A call of the program costs several times as much as a step of the search. */
const effortOfCall = 5

/** Whoever follows a search. */
export type Listener = {
  /** Hears of each schedule that ends in a way of its own. */
  ended(ending: Ending): void
  /** Called again and again while it goes on. */
  goesOn(soFar: { runs: number; histories: number }): void
}

/** About 50 MB. A cluster that was forgotten is searched again, with the same result. */
const mostKnown = 100_000

class Spent extends Error {}

/** Goes through all schedules of a setting. */
export class Search {
  readonly #setting: Setting
  readonly #most: number
  readonly #histories: Histories
  readonly #listener: Listener
  readonly #endings = new Set<string>()
  #known = new Map<string, number>()
  #steps = 0
  #runs = 0

  /**
   * `most` is how much effort it may take, in steps and calls and not in seconds, so that the result is the same
   * everywhere.
   */
  constructor(setting: Setting, most: number, histories: Histories, listener: Listener) {
    this.#setting = setting
    this.#most = most
    this.#histories = histories
    this.#listener = listener
  }

  run(): Figures {
    const { plan, requests } = this.#setting
    let schedules = 0
    let isWhole = true
    try {
      for (const at of placings(requests.length, plan.nodes.length)) {
        const choices = new Choices(this.#setting, this.#histories, at)
        this.#known = new Map()
        schedules += this.#from(choices.begin(), choices, at)
        this.#steps += choices.moves
      }
    } catch (error) {
      if (!(error instanceof Spent)) throw error
      isWhole = false
    }
    return { schedules, runs: this.#runs, histories: this.#histories.count, effort: this.#effort, isWhole }
  }

  get #effort(): number {
    return this.#steps + effortOfCall * this.#histories.calls
  }

  /** How many schedules begin with what has led to this cluster. */
  #from(start: Cluster, choices: Choices, at: number[]): number {
    if (this.#effort + choices.moves > this.#most) throw new Spent()
    this.#listener.goesOn({ runs: this.#runs, histories: this.#histories.count })
    const key = keyOf(start)
    const known = this.#known.get(key)
    if (known !== undefined) return known
    let cluster = start
    let options = [start]
    // A loop while there's no choice: a fast timer would overflow the stack.
    while (options.length === 1) {
      cluster = options[0] as Cluster
      options = choices.isOver(cluster) ? [] : [...choices.after(cluster)]
    }
    let schedules = options.length === 0 ? 1 : 0
    if (options.length === 0) this.#end(cluster, choices, at)
    for (const next of options) schedules += this.#from(next, choices, at)
    if (this.#known.size >= mostKnown) this.#known.clear()
    this.#known.set(key, schedules)
    return schedules
  }

  #end(cluster: Cluster, choices: Choices, at: number[]): void {
    this.#runs++
    const { last, calmAt } = choices.end(cluster)
    const accounts = last.histories.map(({ account }) => account)
    const { plan, network, countsMessages } = this.#setting
    // Checks ask for quick answers, and for few tries, only while a cut stands.
    const inCut = network.cut?.countsTries ? last.blocked : last.slow !== 0 && last.blocked > 0
    const told = `${at} ${last.answered} ${last.slow} ${accounts} ${inCut} ${countsMessages && last.sent}`
    if (this.#endings.has(told)) return
    this.#endings.add(told)
    const nodes = at.map((node) => plan.nodes[node] as string)
    this.#listener.ended({ at: nodes, schedule: scheduleOf(last.choices, calmAt, network) })
  }
}

/** Every way to hand so many requests to so many nodes. */
function placings(requests: number, nodes: number): number[][] {
  if (requests === 0) return [[]]
  return placings(requests - 1, nodes).flatMap((before) =>
    Array.from({ length: nodes }, (_, node) => [...before, node]),
  )
}
