import {
  type Finding,
  findGossipRounds,
  formatTime,
  formatValue,
  getReplicaHistory,
  holds,
  pluralize,
  type ReplicaHistory,
  type Run,
  runEndTime,
} from '#checks'

/** Clocks here are exact; this forgives sums of fractions of a millisecond. */
const slackMs = 1

/**
 * A node that knows something a neighbour lacks makes a round at least every `everyMs`. As long as the neighbour lacks
 * it in truth, no program can know otherwise; neighbours that have been down are left out, since what they said before
 * may be believed still.
 */
export function keepsPace(run: Run, everyMs: number): Finding {
  const { trace } = run
  const knowing = getReplicaHistory(run)
  const rounds = new Map<string, number[]>(trace.plan.nodes.map((node) => [node, []]))
  for (const { node, at } of findGossipRounds(run)) rounds.get(node)?.push(at)
  const crashed = new Set(trace.events.flatMap((event) => (event.kind === 'crash' ? [event.node] : [])))
  const horizon = runEndTime(run)
  const { nodes } = trace.plan
  const learned = [...knowing.values.keys()].map((key) => ({
    key,
    order: latestFirst(knowing, nodes, key, horizon),
  }))
  let worst:
    | { node: string; key: string; peer: string; from: number; to: number; learnedAt: number }
    | undefined
  for (const node of nodes) {
    const neighbours = (trace.plan.topology?.[node] ?? []).filter(
      (peer) => peer !== node && !crashed.has(peer),
    )
    const isNeighbour = new Set(neighbours)
    for (const { key, order } of learned) {
      const { peer, at } = order.find(({ peer }) => isNeighbour.has(peer)) ?? { peer: '', at: 0 }
      for (const span of knowing.spans(node, key)) {
        const until = Math.min(at, span.to?.at ?? horizon)
        const gap = firstGap(rounds.get(node) ?? [], span.from.at, until, everyMs + slackMs)
        if (gap === undefined || (worst !== undefined && worst.from <= gap.from)) continue
        worst = { node, key, peer, ...gap, learnedAt: span.from.at }
      }
    }
  }
  if (worst === undefined) return holds
  const { node, key, peer, from, to, learnedAt } = worst
  const value = formatValue(knowing.values.get(key))
  const made = (rounds.get(node) ?? []).filter((at) => at > learnedAt && at <= from)
  return {
    kind: 'fails',
    at: from + everyMs,
    message: `${node} knew ${value} from ${formatTime(learnedAt)} on, and ${peer}, its neighbour, did not know it. Yet ${node} made no round between ${formatTime(from)} and ${formatTime(to)}. While a neighbour lacks something, a round is due at least every ${everyMs} ms.`,
    chain: [
      made.length === 0
        ? `${node} has made no round since it learned ${value}.`
        : `Since it learned ${value}, ${node} has made ${pluralize(made.length, 'round')}, the last at ${formatTime(made.at(-1) ?? 0)}.`,
    ],
  }
}

/** When each node learned a value, or the horizon if it never did. */
function latestFirst(
  knowing: ReplicaHistory,
  nodes: string[],
  key: string,
  horizon: number,
): { peer: string; at: number }[] {
  return nodes
    .map((peer) => ({ peer, at: knowing.spans(peer, key)[0]?.from.at ?? horizon }))
    .sort((one, other) => other.at - one.at)
}

/** The first stretch longer than `mostMs` between two moments in which none of these times falls. */
function firstGap(
  times: number[],
  since: number,
  until: number,
  mostMs: number,
): { from: number; to: number } | undefined {
  let from = since
  for (const at of times) {
    if (at <= since) continue
    const to = Math.min(at, until)
    if (to - from > mostMs) return { from, to }
    if (at >= until) return undefined
    from = at
  }
  return until - from > mostMs ? { from, to: until } : undefined
}
