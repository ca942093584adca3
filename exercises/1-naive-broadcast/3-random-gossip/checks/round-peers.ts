import {
  type Finding,
  fail,
  findGossipRounds,
  formatList,
  formatValue,
  type GossipRound,
  getReplicaHistory,
  getSelectedPeers,
  holds,
  pluralize,
  type ReplicaHistory,
  type Run,
  type Step,
  step,
} from '#checks'
import type { SentMessage, Value } from '#trace'

/** Fails if a round sends the same message to one peer twice. */
export function checkDistinctPeers(run: Run): Finding {
  for (const round of findGossipRounds(run)) {
    const duplicate = findDuplicateSend(round)
    if (duplicate === undefined) continue
    const { src, dest, body } = duplicate.event
    return fail({
      reason: 'duplicate-peer',
      message: `${src} selected ${dest} twice in one round. A round should go to distinct neighbors, one message each.`,
      steps: [
        describeRound(round),
        step.event(duplicate.event, `${src} sent ${dest} a second copy of ${formatValue(body)}.`),
      ],
    })
  }
  return holds
}

export function findDuplicateSend({ sends, peers, triggeredBy }: GossipRound): SentMessage | undefined {
  if (sends.length === peers.length) return undefined
  const seen = new Set<string>()
  for (const sent of sends) {
    if (sent.event.dest === triggeredBy) continue
    const key = `${sent.event.dest} ${serializePayload(sent)}`
    if (seen.has(key)) return sent
    seen.add(key)
  }
  return undefined
}

/**
 * Requires `min` to `max` peers per round, with or without the node whose message triggered it.
 * Fewer are allowed if every skipped neighbor is already up to date.
 */
export function checkFanout(run: Run, min: number, max: number): Finding {
  const rounds = findGossipRounds(run)
  const isInRange = (size: number) => size >= min && size <= max
  const rule = `A round should go to ${min} or ${max} distinct neighbors at once (or all, if there are fewer).`
  let history: ReplicaHistory | undefined
  for (const round of rounds) {
    const fanout = getSelectedPeers(round).length
    if (isInRange(fanout) || isInRange(round.peers.length)) continue
    const { node, at } = round
    const message = `${node} gossiped to ${pluralize(fanout, 'neighbor')}. ${rule}`
    if (fanout > max) {
      const steps = [describeRound(round), ...describeMixedPayloads(round)]
      return fail({ reason: 'fanout-too-high', message, expected: max, actual: fanout, steps })
    }
    history ??= getReplicaHistory(run)
    const skipped = findSkippedPeer(run, history, round)
    if (skipped === undefined) continue
    const { peer, value } = skipped
    // The program may have spread one round over several instants.
    const nearby = rounds.filter(
      (other) => other.node === node && other.at !== at && Math.abs(other.at - at) < 100,
    )
    return fail({
      reason: 'fanout-too-low',
      message,
      at,
      value,
      expected: min,
      actual: fanout,
      steps: [
        describeRound(round),
        step.missing(at, `${node} skipped ${peer}, which lacked ${formatValue(value)}.`, {
          node,
          link: { from: node, to: peer },
          value,
        }),
        ...nearby.slice(0, 3).map(describeRound),
      ],
    })
  }
  return holds
}

function describeRound({ node, sends }: GossipRound): Step | undefined {
  const dests = sends.map(({ event }) => event.dest)
  return sends[0] && step.event(sends[0].event, `${node} gossiped to ${formatList(dests)}.`)
}

/** Different payloads suggest that the program selects peers per message instead of per round. */
function describeMixedPayloads({ at, sends }: GossipRound): Step[] {
  const [first, second] = new Map(sends.map((sent) => [serializePayload(sent), sent])).values()
  if (first === undefined || second === undefined) return []
  return [
    step.sent(first),
    step.sent(second),
    step.note(at, 'Messages sent together count as one round, even if they differ.'),
  ]
}

function serializePayload({ event }: SentMessage): string {
  return JSON.stringify({ ...event.body, msg_id: undefined })
}

/** Finds a skipped neighbor that lacks one of the round's values (for an empty round, one of the sender's). */
function findSkippedPeer(
  { trace, index }: Run,
  history: ReplicaHistory,
  round: GossipRound,
): { peer: string; value: Value | undefined } | undefined {
  const { node, peers, triggeredBy, sends } = round
  const [first] = sends
  if (first === undefined) return undefined
  const carried = new Set(sends.flatMap(({ event }) => [...history.keysInMessage(event.body)]))
  const keys = carried.size > 0 ? carried : history.keysAt(node, first.event)
  for (const peer of trace.plan.topology?.[node] ?? []) {
    if (peer === node || peer === triggeredBy || peers.includes(peer) || !index.liveNodes.has(peer)) continue
    for (const key of keys) {
      // A value lost in a crash still counts, because the sender may not know about the crash.
      const spans = history.spans(peer, key)
      if (spans.some(({ startEvent: { id } }) => id <= first.event.id)) continue
      return { peer, value: history.values.get(key) }
    }
  }
  return undefined
}
