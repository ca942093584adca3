import { valueKey } from '../../../simulator/protocol/message.ts'
import { isForward } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { getOutgoingGossip, hasRepliedToPeers } from './outgoing-gossip.ts'
import type { PeerPosition, StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** How often dice may leave somebody out for so long before it is called a rule. */
const chance = 1 / 1000

/** One that a node can send to, and that gets nothing from it in the whole run, while others do. */
export function matchSkippedPeer({
  run,
  value,
  from,
  to,
  learnedFrom,
}: PropagationStall): StallPattern | undefined {
  const talk = getOutgoingGossip(run, from)
  const others = listOf(run, from)
  if (talk.length === 0 || !others.includes(to) || talk.some(({ event }) => event.dest === to))
    return undefined
  const isDrawn = talk.some(({ event }) => run.trace.events[event.cause ?? -1]?.kind === 'timer')
  const { size: draws } = new Set(talk.map(({ event }) => `${event.at} ${event.dest}`))
  const isMapped = run.trace.plan.topology !== undefined
  if ((isDrawn || !isMapped) && (1 - 1 / others.length) ** draws > chance) return undefined
  const place = (['first', 'last'] as const).find((one) => isLeftOutByAll(run, one, from, to))
  const dests = [...new Set(talk.map(({ event }) => event.dest))]
  // Whoever tells only the one from whom he has it makes another mistake.
  const back = talk.filter(({ keys }) => keys.has(valueKey(value)))
  if (back.length > 0 && back.every(({ event }) => event.dest === learnedFrom)) return undefined
  return {
    kind: 'left-out',
    messages: talk.length,
    dests,
    sendsReplies: hasRepliedToPeers(run, from),
    position: place,
  }
}

/** Those that a node can send to, in the order in which it is told them. */
function listOf({ trace: { plan } }: Run, node: string): string[] {
  return plan.topology?.[node] ?? plan.nodes.filter((other) => other !== node)
}

function isLeftOutByAll(run: Run, place: PeerPosition, from: string, to: string): boolean {
  const at = (node: string) => listOf(run, node).at(place === 'first' ? 0 : -1)
  return (
    at(from) === to &&
    run.index.serverMessages.every((sent) => !isForward(sent) || at(sent.event.src) !== sent.event.dest)
  )
}
