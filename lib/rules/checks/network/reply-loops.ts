import { maxBy } from '../../../common/collections.ts'
import { capitalize, formatNumber, formatTime, formatTimeClause, formatType } from '../../../common/format.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'

/** The shortest chain of replies that counts as a loop: far more than a handshake or a Merkle tree descent needs. */
const minLoopLength = 50

/** Describes two nodes that kept replying to each other's replies. */
export function describeReplyLoop(run: Run): string | undefined {
  const chains = new Map<SentMessage, { length: number; from: number }>()
  let progress: Set<number | undefined> | undefined
  for (const sent of run.index.serverMessages) {
    const request = sent.isReply ? run.triggerOf(sent).message : undefined
    if (!request?.isReply) continue
    // A reply that gave its receiver a new value is a page of a backlog, however many pages there are.
    progress ??= new Set(run.events('learn').map(({ cause }) => cause))
    if (progress.has(sent.event.cause)) continue
    const { length, from } = chains.get(request) ?? { length: 1, from: request.event.at }
    chains.delete(request)
    chains.set(sent, { length: length + 1, from })
  }
  const longest = maxBy(chains, ([, { length }]) => length)
  if (longest === undefined || longest[1].length < minLoopLength) return undefined
  const [last, { length, from }] = longest
  const { src, dest, body, at } = last.event
  const request = run.triggerOf(last).body?.type
  const interval = formatTimeClause(at, `from ${formatTime(from)} to ${formatTime(at)}`)
  return (
    'Your nodes reply to replies, in a loop: ' +
    `${src} answered ${formatType(request)} reply from ${dest} with ${formatType(body.type)}. ` +
    `${capitalize(interval)} of the ${run.plan.scenario} run, ` +
    `these two nodes exchanged ${formatNumber(length)} replies in a row. ` +
    "Don't reply to a message that has `in_reply_to`."
  )
}
