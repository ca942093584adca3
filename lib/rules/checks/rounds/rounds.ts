import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { IndexedTrace } from '../memoize-per-run.ts'

/** The forwards that a node sent while handling a single event. */
export type GossipRound = {
  node: string
  at: number
  sends: [SentMessage, ...SentMessage[]]
  /** The distinct destinations. */
  peers: string[]
  /** The sender of the message being handled, if any. */
  triggeredBy: string | undefined
}

/**
 * Groups forwards by their cause, so a timer and a client request at the same instant produce two rounds.
 * Sending only to the node whose message is being handled counts as a response, not a round.
 */
export function findGossipRounds({ trace, index }: IndexedTrace): GossipRound[] {
  const rounds = new Map<number | undefined, GossipRound>()
  for (const sent of index.serverMessages) {
    if (!isForward(sent)) continue
    const { src, dest, cause, at } = sent.event
    const trigger = trace.events[cause ?? -1]
    const triggeredBy = trigger?.kind === 'deliver' ? trigger.src : undefined
    const round = rounds.get(cause)
    if (round === undefined) rounds.set(cause, { node: src, at, sends: [sent], peers: [dest], triggeredBy })
    round?.sends.push(sent)
    if (round && !round.peers.includes(dest)) round.peers.push(dest)
  }
  return [...rounds.values()].filter(({ peers, triggeredBy }) => peers.some((peer) => peer !== triggeredBy))
}

/** A round's destinations, excluding the node that triggered it. */
export function getSelectedPeers({ peers, triggeredBy }: GossipRound): string[] {
  return peers.filter((peer) => peer !== triggeredBy)
}
