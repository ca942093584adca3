import {
  type Finding,
  fail,
  findGossipRounds,
  formatTime,
  formatValue,
  getReplicaHistory,
  holds,
  pluralize,
  type ReplicaHistory,
  type Run,
  runEndTime,
  step,
} from '#checks'
import type { EventOf } from '#trace'

/** Allows for floating-point error in simulated times. */
const slackMs = 1

/**
 * Requires a round every `intervalMs` while a node has a value that a neighbor lacks. Neighbors that ever crashed are
 * excluded, because the node may still rely on their earlier acks.
 */
export function checkRoundInterval(run: Run, intervalMs: number): Finding {
  const { trace } = run
  const history = getReplicaHistory(run)
  const rounds = new Map<string, number[]>(trace.plan.nodes.map((node) => [node, []]))
  for (const { node, at } of findGossipRounds(run)) rounds.get(node)?.push(at)
  const crashed = new Set(trace.events.flatMap((event) => (event.kind === 'crash' ? [event.node] : [])))
  const endAt = runEndTime(run)
  const { nodes } = trace.plan
  const learnOrders = [...history.values.keys()].map((key) => ({
    key,
    order: getLearnTimes(history, nodes, key, endAt),
  }))
  let earliestGap: { learn: EventOf<'learn'>; peer: string; from: number; to: number } | undefined
  for (const node of nodes) {
    const neighbors = (trace.plan.topology?.[node] ?? []).filter(
      (peer) => peer !== node && !crashed.has(peer),
    )
    const neighborSet = new Set(neighbors)
    for (const { key, order } of learnOrders) {
      const { peer, at } = order.find(({ peer }) => neighborSet.has(peer)) ?? { peer: '', at: 0 }
      for (const span of history.spans(node, key)) {
        const until = Math.min(at, span.endEvent?.at ?? endAt)
        const gap = findFirstGap(rounds.get(node) ?? [], span.startEvent.at, until, intervalMs + slackMs)
        if (gap === undefined || (earliestGap !== undefined && earliestGap.from <= gap.from)) continue
        earliestGap = { learn: span.startEvent, peer, ...gap }
      }
    }
  }
  if (earliestGap === undefined) return holds
  const { learn, peer, from, to } = earliestGap
  const { node, value } = learn
  const previousRounds = (rounds.get(node) ?? []).filter((at) => at > learn.at && at <= from).length
  return fail({
    reason: 'round-overdue',
    message: `${node} didn't gossip from ${formatTime(from)} to ${formatTime(to)}. It should start a round at least every ${intervalMs} ms while a neighbor lacks a value.`,
    value,
    expected: intervalMs,
    actual: to - from,
    steps: [
      step.stateChanged(learn),
      previousRounds > 0 &&
        step.note(from, `${node} had run ${pluralize(previousRounds, 'round')} since then.`, { node }),
      step.missing(
        from + intervalMs,
        `${node} missed a round while ${peer} still lacked ${formatValue(value)}.`,
        { node, link: { from: node, to: peer }, value },
      ),
    ],
  })
}

/** When each node learned a value, latest first. Nodes that never did get `endAt`. */
function getLearnTimes(
  history: ReplicaHistory,
  nodes: string[],
  key: string,
  endAt: number,
): { peer: string; at: number }[] {
  return nodes
    .map((peer) => ({ peer, at: history.spans(peer, key)[0]?.startEvent.at ?? endAt }))
    .sort((a, b) => b.at - a.at)
}

/** The first interval in [since, until] that is longer than `maxGapMs` and contains none of `times`. */
function findFirstGap(
  times: number[],
  since: number,
  until: number,
  maxGapMs: number,
): { from: number; to: number } | undefined {
  let from = since
  for (const at of times) {
    if (at <= since) continue
    const to = Math.min(at, until)
    if (to - from > maxGapMs) return { from, to }
    if (at >= until) return undefined
    from = at
  }
  return until - from > maxGapMs ? { from, to: until } : undefined
}
