import { groupBy } from '../../../common/collections.ts'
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
  const byCause = groupBy(index.serverMessages.filter(isForward), ({ event }) => event.cause)
  return [...byCause.values()].flatMap((sends) => {
    const { src: node, cause, at } = sends[0].event
    const trigger = trace.events[cause ?? -1]
    const triggeredBy = trigger?.kind === 'deliver' ? trigger.src : undefined
    const peers = [...new Set(sends.map(({ event }) => event.dest))]
    return peers.some((peer) => peer !== triggeredBy) ? { node, at, sends, peers, triggeredBy } : []
  })
}

/** A round's destinations, excluding the node that triggered it. */
export function getSelectedPeers({ peers, triggeredBy }: GossipRound): string[] {
  return peers.filter((peer) => peer !== triggeredBy)
}
