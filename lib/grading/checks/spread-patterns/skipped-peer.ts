import { valueKey } from '../../../simulator/protocol/message.ts'
import { isForward } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { getOutgoingGossip, hasRepliedToPeers } from './outgoing-gossip.ts'
import type { PeerPosition, StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** The pattern matches only if random peer selection is at most this likely to explain it. */
const significanceLevel = 1 / 1000

/** Matches if the sender gossiped to other peers but never to this one. */
export function matchSkippedPeer({
  run,
  value,
  from,
  to,
  learnedFrom,
}: PropagationStall): StallPattern | undefined {
  const gossip = getOutgoingGossip(run, from)
  const peers = getPeers(run, from)
  if (gossip.length === 0 || !peers.includes(to) || gossip.some(({ event }) => event.dest === to))
    return undefined
  const isTimerDriven = gossip.some(({ event }) => run.trace.events[event.cause ?? -1]?.kind === 'timer')
  const { size: draws } = new Set(gossip.map(({ event }) => `${event.at} ${event.dest}`))
  const hasTopology = run.trace.plan.topology !== undefined
  if ((isTimerDriven || !hasTopology) && (1 - 1 / peers.length) ** draws > significanceLevel) return undefined
  const position = (['first', 'last'] as const).find((candidate) =>
    isSkippedByAllNodes(run, candidate, from, to),
  )
  const dests = [...new Set(gossip.map(({ event }) => event.dest))]
  // Sending a value only back to its source is a different mistake.
  const valueSends = gossip.filter(({ keys }) => keys.has(valueKey(value)))
  if (valueSends.length > 0 && valueSends.every(({ event }) => event.dest === learnedFrom)) return undefined
  return {
    kind: 'skipped-peer',
    messages: gossip.length,
    dests,
    sendsReplies: hasRepliedToPeers(run, from),
    position,
  }
}

function getPeers({ trace: { plan } }: Run, node: string): string[] {
  return plan.topology?.[node] ?? plan.nodes.filter((other) => other !== node)
}

function isSkippedByAllNodes(run: Run, position: PeerPosition, from: string, to: string): boolean {
  const getPeerAtPosition = (node: string) => getPeers(run, node).at(position === 'first' ? 0 : -1)
  return (
    getPeerAtPosition(from) === to &&
    run.index.serverMessages.every(
      (sent) => !isForward(sent) || getPeerAtPosition(sent.event.src) !== sent.event.dest,
    )
  )
}
