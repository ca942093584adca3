import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'

/** What a node sent of itself in one go: the forwards that left it in one step of its program. */
export type GossipRound = {
  node: string
  at: number
  /** In the order they left. */
  sends: SentMessage[]
  /** The different nodes they went to. */
  peers: string[]
  /** Whose message the node was handling, if it was handling one. */
  triggeredBy: string | undefined
}

/**
 * Every round of a run, in order. Forwards are put together by the event that caused them rather than by the clock:
 * a timer and a client's request at the same instant make two rounds. What goes to nobody but the one whose message
 * is being handled is a reaction to that message and no round.
 */
export function findGossipRounds({ trace, index }: Run): GossipRound[] {
  const rounds = new Map<number | undefined, GossipRound>()
  for (const sent of index.serverMessages) {
    if (!isForward(sent)) continue
    const { src, dest, cause, at } = sent.event
    const trigger = trace.events[cause ?? -1]
    const from = trigger?.kind === 'deliver' ? trigger.src : undefined
    const round = rounds.get(cause) ?? { node: src, at, sends: [], peers: [], triggeredBy: from }
    rounds.set(cause, round)
    round.sends.push(sent)
    if (!round.peers.includes(dest)) round.peers.push(dest)
  }
  return [...rounds.values()].filter(({ peers, triggeredBy }) => peers.some((peer) => peer !== triggeredBy))
}

/** The nodes that were drawn for a round, whether or not the one it reacts to is among them. */
export function getSelectedPeers({ peers, triggeredBy }: GossipRound): string[] {
  return peers.filter((peer) => peer !== triggeredBy)
}
