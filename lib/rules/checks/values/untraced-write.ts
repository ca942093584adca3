import { groupBy } from '../../../common/collections.ts'
import { formatList, formatTime, pluralize } from '../../../common/format.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { explainLateReplies } from './late-replies.ts'
import { hasArrived, isAfter } from './link-traffic.ts'

const maxTypesShown = 2

/**
 * A value such as 0 or "" can't be recognized in a message. So this quotes what a node that had the entry exchanged with
 * `node`, without saying which messages carried it. `holders` are the events in which nodes stored the entry.
 */
export function explainUntracedWrite(
  run: Run,
  holders: EventOf<'learn'>[],
  node: string,
  deadline: number,
  label = 'its entry',
): Step[] {
  const findSince = (since: EventOf<'learn'>, from: string, to: string) =>
    run.messages({ from, to, until: deadline }).filter(({ event }) => isAfter(event, since))
  const since = holders.find((holder) => findSince(holder, holder.node, node).length > 0) ?? holders[0]
  if (since === undefined) return []
  const from = since.node
  const lateReplies = explainLateReplies(run, { from, to: node, since, until: deadline })
  if (lateReplies) return lateReplies
  const outgoing = findSince(since, from, node)
  const byType = [...groupBy(outgoing, ({ event }) => event.body.type)]
  const examples = [...byType.slice(0, maxTypesShown).map(([, group]) => group), findSince(since, node, from)]
    .flatMap((group) => group.find(hasArrived) ?? group.at(-1) ?? [])
    .map((message) => ((message.deliveries[0]?.at ?? 0) > deadline ? step.sent : step.received)(message))
  const counts = byType.map(([type, { length }]) => pluralize(length, `"${type}" message`))
  const arrived = outgoing.filter(
    (message) => hasArrived(message) && (message.deliveries[0]?.at ?? 0) <= deadline,
  )
  const summary = outgoing.length === 0 ? 'nothing' : `${formatList(counts)}, and ${arrived.length} arrived`
  const text = `Since storing ${label} at ${formatTime(since.at)}, ${from} had sent ${node} ${summary}.`
  return [...examples, step.note(deadline, text, { node: from, link: { from, to: node } })]
}
