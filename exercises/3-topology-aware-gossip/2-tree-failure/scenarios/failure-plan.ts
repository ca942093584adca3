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
import { contract, deliveryDeadlineMs, pollIntervalMs, treeReadyAt } from '../bounds.ts'

export type FailureWorkload = {
  broadcasts: TimedRequest[]
  faults?: Fault[]
  /** How long the run continues after the last broadcast. */
  lingerMs?: number
}

/** Broadcasts happen at multiples of 10 ms. The offset keeps a poll from landing exactly on a timeout. */
const pollOffsetMs = 3

/** Just after the first broadcast. */
const firstCheckAt = treeReadyAt + 100 + pollOffsetMs

/** Long enough to reveal endless retries. */
const defaultLingerMs = 2 * deliveryDeadlineMs

/**
 * Polls every node with `tree_info` at the start and end, and with `check_acks` periodically. Every other `check_acks`
 * comes between two `failure_stats` requests, so that the counters can be compared.
 */
export function buildFailurePlan(rng: Rng, nodes: string[], workload: FailureWorkload): PlanDraft {
  const { broadcasts, faults = [], lingerMs = defaultLingerMs } = workload
  const until = Math.max(...broadcasts.map(({ at }) => at)) + lingerMs
  const finalAt = until - 100
  return buildPeriodicPlan(nodes, [...broadcasts, ...readAllNodes(finalAt, nodes)], {
    contract,
    observe: broadcastObserver,
    topology: randomGraph(rng, nodes.length, randInt(rng, 0, nodes.length)),
    latency: { kind: 'constant', ms: 10 },
    polls: [
      { from: treeReadyAt, everyMs: finalAt - treeReadyAt, rounds: [[{ type: 'tree_info' }]] },
      {
        from: firstCheckAt,
        everyMs: pollIntervalMs,
        rounds: [[checkAcks], [failureStats, checkAcks, failureStats]],
      },
    ],
    faults,
    until,
  })
}

const checkAcks: Body = { type: 'check_acks' }
const failureStats: Body = { type: 'failure_stats' }

export function buildBroadcasts(
  ...values: [at: number, node: string | undefined, value: Value | undefined][]
): TimedRequest[] {
  return values.map(([at, node, message]) => broadcastRequest(at, node ?? '', message ?? ''))
}

/** Both bounds are inclusive. */
export function randomMultipleOf10(rng: Rng, min: number, max: number): number {
  return 10 * randInt(rng, min / 10, max / 10)
}
