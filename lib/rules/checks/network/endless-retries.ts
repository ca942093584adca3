import { groupBy, maxBy } from '../../../common/collections.ts'
import { formatOccurrences, formatValue } from '../../../common/format.ts'
import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findPromptedSends } from './prompted-sends.ts'

const minCopies = 5

/**
 * Describes a request that was still being resent at the end of the run, to a node that had its values. Gossip repeats
 * itself too, but it carries the sender's whole set, or needs no reply, or gets one and then uses a new `msg_id`.
 */
export function describeEndlessRetries(run: Run): string | undefined {
  // A store's entries have IDs that no message contains, so comparing its large bodies would find nothing.
  if (run.plan.replicas?.kind === 'register-store') return undefined
  const requests = run.forwards().filter(({ event, deliveries }) => event.body.msg_id && deliveries[0])
  const links = groupBy(requests, toLink)
  const suspectLinks = new Set([...links.keys()].filter((link) => mayHaveRetries(links.get(link) ?? [])))
  const groups = groupBy(
    requests.filter((sent) => suspectLinks.has(toLink(sent))),
    (sent) => `${toLink(sent)} ${getContentKey(sent.event.body)}`,
  )
  const retries = [...groups.values()].flatMap((group) => {
    const { src, dest, body } = group[0].event
    const values = group.length < minCopies ? [] : [...run.replicas.valuesIn(body)]
    if (values.length === 0) return []
    const copies = group.filter(
      (sent) => values.every((value) => run.replicas.has(dest, value, sent.event)) && !isForClient(run, sent),
    )
    if (copies.length < minCopies) return []
    const [previous, last] = copies.slice(-2) as [SentMessage, SentMessage]
    const isAcked = copies.some(({ reply }) => reply)
    const isRetry = !isAcked || copies.every(({ event }) => event.body.msg_id === last.event.body.msg_id)
    if (!isRetry || values.length >= run.replicas.valuesAt(src, previous.event).length) return []
    // The factor allows for jitter and backoff.
    const isOngoing = last.event.at + 3 * (last.event.at - previous.event.at) >= run.endsAt
    return { src, dest, value: values[0], count: copies.length, isAcked, isOngoing }
  })
  const worst = maxBy(retries, ({ count }) => count)
  // A program that gave up on one message would probably give up on the others in a longer run.
  if (worst === undefined || retries.some(({ isOngoing }) => !isOngoing)) return undefined
  const { src, dest, value, count, isAcked } = worst
  const advice = isAcked
    ? `${dest} acked it. Stop at the first ack`
    : `${dest} never acked it. Ack duplicates too`
  return (
    `Your retries never end: ${src} sent ${formatValue(value)} to ${dest} ${formatOccurrences(count)} ` +
    `after ${dest} had it, until the run (${run.plan.scenario}) ended. ${advice}.`
  )
}

const toLink = ({ event }: SentMessage) => `${event.src} ${event.dest}`

/** Retries go unanswered or share an ID. Testing that first spares most programs the cost of comparing bodies. */
function mayHaveRetries(requests: SentMessage[]): boolean {
  const ids = new Set(requests.map(({ event }) => event.body.msg_id))
  return ids.size < requests.length || requests.filter(({ reply }) => !reply).length >= minCopies
}

/** Tests for a timer first, which spares periodic gossip a pass over the whole run. */
const isForClient = (run: Run, sent: SentMessage) =>
  run.triggerOf(sent).kind !== 'timer' && findPromptedSends(run).relays.has(sent)
