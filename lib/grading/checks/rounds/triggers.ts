import { isClient } from '../../../simulator/protocol/message.ts'
import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findGossipRounds, type GossipRound } from './rounds.ts'

/** What made a node send: its own timer or start, a client's request of some type, or another node's message. */
export type SendTrigger =
  | { kind: 'timer' }
  | { kind: 'client'; type: string }
  | { kind: 'node'; from: string }

export function getSendTrigger({ trace, index }: Run, { event }: SentMessage): SendTrigger {
  const trigger = trace.events[event.cause ?? -1]
  if (trigger?.kind !== 'deliver') return { kind: 'timer' }
  if (!isClient(trigger.src)) return { kind: 'node', from: trigger.src }
  return { kind: 'client', type: index.sent[trigger.message]?.event.body.type ?? '' }
}

/** The rounds of each node that some occasion made, in order. */
export function findRoundsByTrigger(
  run: Run,
  isWanted: (occasion: SendTrigger) => boolean,
): Map<string, GossipRound[]> {
  const rounds = new Map<string, GossipRound[]>(run.trace.plan.nodes.map((node) => [node, []]))
  for (const round of findGossipRounds(run)) {
    const [first] = round.sends
    if (first !== undefined && isWanted(getSendTrigger(run, first))) rounds.get(round.node)?.push(round)
  }
  return rounds
}

/** The rounds that each node made of itself, in order. */
export function findTimerRounds(run: Run): Map<string, GossipRound[]> {
  return findRoundsByTrigger(run, ({ kind }) => kind === 'timer')
}

/** The forwards of a node that no client asked for, in order. */
export function findBackgroundForwards(run: Run, node: string): SentMessage[] {
  return run.index.serverMessages.filter(
    (sent) => sent.event.src === node && isForward(sent) && getSendTrigger(run, sent).kind !== 'client',
  )
}
