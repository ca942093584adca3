import { isClient } from '../../../simulator/protocol/message.ts'
import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findGossipRounds, type GossipRound } from './rounds.ts'

/** What caused a send. Node startup counts as `timer`. */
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

/** The rounds with a matching trigger, grouped by node. */
export function findRoundsByTrigger(
  run: Run,
  matches: (trigger: SendTrigger) => boolean,
): Map<string, GossipRound[]> {
  const rounds = new Map<string, GossipRound[]>(run.trace.plan.nodes.map((node) => [node, []]))
  for (const round of findGossipRounds(run)) {
    const [first] = round.sends
    if (first !== undefined && matches(getSendTrigger(run, first))) rounds.get(round.node)?.push(round)
  }
  return rounds
}

export function findTimerRounds(run: Run): Map<string, GossipRound[]> {
  return findRoundsByTrigger(run, ({ kind }) => kind === 'timer')
}

/** A node's forwards that weren't triggered by a client request. */
export function findBackgroundForwards(run: Run, node: string): SentMessage[] {
  return run.index.serverMessages.filter(
    (sent) => sent.event.src === node && isForward(sent) && getSendTrigger(run, sent).kind !== 'client',
  )
}
