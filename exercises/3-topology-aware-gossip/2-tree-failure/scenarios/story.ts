import {
  broadcastObserver,
  broadcastRequest,
  buildPeriodicPlan,
  type Rng,
  randInt,
  randomGraph,
  readAllNodes,
  type TimedRequest,
} from '#scenarios'
import type { Body, Fault, PlanDraft, Value } from '#trace'
import { askedEveryMs, contract, reachedWithinMs, treeStandsAt } from '../bounds.ts'

export type Story = {
  values: TimedRequest[]
  faults?: Fault[]
  /** The run goes on for so long after the last value was broadcast. */
  lingerMs?: number
}

/** Between the tens of milliseconds at which all else happens, so that no value is exactly 500 ms old. */
const offBeatMs = 3

/** The first question comes when the first value has just been sent. */
const firstCheckAt = treeStandsAt + 100 + offBeatMs

/** Long enough for what is sent again and again to show. */
const usualLingerMs = 2 * reachedWithinMs

/**
 * A run on a map with cycles. All nodes are asked for their place in the tree when it stands and at the end, and
 * `check_acks` at a steady pace; every second time with `failure_stats` before it and after it, at the same moment.
 */
export function failurePlan(random: Rng, nodes: string[], story: Story): PlanDraft {
  const { values, faults = [], lingerMs = usualLingerMs } = story
  const until = Math.max(...values.map(({ at }) => at)) + lingerMs
  const finalAt = until - 100
  return buildPeriodicPlan(nodes, [...values, ...readAllNodes(finalAt, nodes)], {
    contract,
    observe: broadcastObserver,
    topology: randomGraph(random, nodes.length, randInt(random, 0, nodes.length)),
    latency: { kind: 'constant', ms: 10 },
    polls: [
      { from: treeStandsAt, everyMs: finalAt - treeStandsAt, rounds: [[{ type: 'tree_info' }]] },
      { from: firstCheckAt, everyMs: askedEveryMs, rounds: [[check], [stats, check, stats]] },
    ],
    faults,
    until,
  })
}

const check: Body = { type: 'check_acks' }
const stats: Body = { type: 'failure_stats' }

/** Each value at its time and node. */
export function told(...values: [number, string | undefined, Value | undefined][]): TimedRequest[] {
  return values.map(([at, node, message]) => broadcastRequest(at, node ?? '', message ?? ''))
}

/** A whole number of tens of milliseconds, both ends included. */
export function tens(random: Rng, least: number, most: number): number {
  return 10 * randInt(random, least / 10, most / 10)
}
