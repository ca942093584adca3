import { type ClusterState, fingerprintState } from './cluster-state.ts'
import type { HistoryCache } from './history-cache.ts'
import { buildSchedule, type Schedule } from './schedule.ts'
import { type SearchConfig, StateSpace } from './state-space.ts'

/** A schedule whose observable outcome differs from that of every earlier candidate. */
export type CandidateSchedule = {
  /** The node that received each request. */
  requestNodes: string[]
  schedule: Schedule
}

export type SearchStats = {
  /** The number of distinct sequences of choices. */
  schedules: number
  /** The number of schedules run to completion. The rest reached an already visited state. */
  runs: number
  /** The number of node histories computed. */
  histories: number
  cost: number
  /** False if the budget ran out first. */
  isExhaustive: boolean
}

/** The cost of a program call, relative to one transition. */
const programCallCost = 5

export type SearchListener = {
  onCandidate(candidate: CandidateSchedule): void
  onProgress(progress: { runs: number; histories: number }): void
}

/** About 50 MB. Evicted states are explored again, with the same result. */
const maxVisitedStates = 100_000

class BudgetExhausted extends Error {}

/** Explores every schedule within the configured bounds, depth first. */
export class ModelChecker {
  readonly #config: SearchConfig
  readonly #budget: number
  readonly #histories: HistoryCache
  readonly #listener: SearchListener
  readonly #seenOutcomes = new Set<string>()
  #visited = new Map<string, number>()
  #transitions = 0
  #runs = 0

  /** `budget` is measured in transitions and program calls, so the result doesn't depend on machine speed. */
  constructor(config: SearchConfig, budget: number, histories: HistoryCache, listener: SearchListener) {
    this.#config = config
    this.#budget = budget
    this.#histories = histories
    this.#listener = listener
  }

  run(): SearchStats {
    const { plan, requests } = this.#config
    let schedules = 0
    let isExhaustive = true
    try {
      for (const assignment of listAssignments(requests.length, plan.nodes.length)) {
        const space = new StateSpace(this.#config, this.#histories, assignment)
        this.#visited = new Map()
        schedules += this.#explore(space.createInitialState(), space, assignment)
        this.#transitions += space.transitionCount
      }
    } catch (error) {
      if (!(error instanceof BudgetExhausted)) throw error
      isExhaustive = false
    }
    return {
      schedules,
      runs: this.#runs,
      histories: this.#histories.count,
      cost: this.#cost,
      isExhaustive,
    }
  }

  get #cost(): number {
    return this.#transitions + programCallCost * this.#histories.calls
  }

  /** Returns the number of schedules that continue from `start`. */
  #explore(start: ClusterState, space: StateSpace, assignment: number[]): number {
    if (this.#cost + space.transitionCount > this.#budget) throw new BudgetExhausted()
    this.#listener.onProgress({ runs: this.#runs, histories: this.#histories.count })
    const key = fingerprintState(start)
    const cachedCount = this.#visited.get(key)
    if (cachedCount !== undefined) return cachedCount
    let state = start
    let successors = [start]
    // Iterate while there is only one successor. With recursion, a fast timer would overflow the stack.
    while (successors.length === 1) {
      state = successors[0] as ClusterState
      successors = space.isTerminal(state) ? [] : [...space.successors(state)]
    }
    let schedules = successors.length === 0 ? 1 : 0
    if (successors.length === 0) this.#completeRun(state, space, assignment)
    for (const next of successors) schedules += this.#explore(next, space, assignment)
    if (this.#visited.size >= maxVisitedStates) this.#visited.clear()
    this.#visited.set(key, schedules)
    return schedules
  }

  #completeRun(state: ClusterState, space: StateSpace, assignment: number[]): void {
    this.#runs++
    const { last, faultFreeAt } = space.runToCompletion(state)
    const observationIds = last.histories.map(({ observationId }) => observationId)
    const { plan, network, countsMessages } = this.#config
    // Checks limit reply latency and retries only during a partition.
    const partitionKey = network.partition?.countsRetries
      ? last.partitionDrops
      : last.slowReplyMask !== 0 && last.partitionDrops > 0
    const trafficKey = countsMessages && last.sentPerLink
    const outcomeKey = `${assignment} ${last.repliedMask} ${last.slowReplyMask} ${observationIds} ${partitionKey} ${trafficKey}`
    if (this.#seenOutcomes.has(outcomeKey)) return
    this.#seenOutcomes.add(outcomeKey)
    const nodes = assignment.map((node) => plan.nodes[node] as string)
    this.#listener.onCandidate({
      requestNodes: nodes,
      schedule: buildSchedule(last.lastChoice, faultFreeAt, network),
    })
  }
}

/** Lists every assignment of requests to nodes. */
function listAssignments(requests: number, nodes: number): number[][] {
  if (requests === 0) return [[]]
  return listAssignments(requests - 1, nodes).flatMap((prefix) =>
    Array.from({ length: nodes }, (_, node) => [...prefix, node]),
  )
}
