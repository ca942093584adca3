import { cite, format, groupBy, type Mistake, type Run } from '#checks'
import { fireAndForget, neverForwards, noDedup, noTimer, stalledSender } from '#mistakes'
import { findWrites } from '#sets'
import { type SentMessage, type Value, withoutIds } from '#trace'
import { workload } from './checks.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'merge-overwrites-set',
    title: 'Merge overwrites the local set',
    cause: 'The incoming set replaces the local one, so the last sender wins and local elements are lost.',
    fix: 'Take the union: keep your elements and add the incoming ones.',
    /** Every merge of one message type left the node with exactly the incoming elements. */
    *evidence(run) {
      for (const sameType of groupBy(findMerges(run), ({ type }) => type).values()) {
        if (!sameType.every(({ isOverwrite }) => isOverwrite)) continue
        for (const { from, arrival, changes, incoming } of sameType) {
          const before = run.replicas.valuesAt(arrival.dest, arrival)
          const merged = format.value([...incoming])
          const text =
            `At ${format.time(arrival.at)}, ` +
            `${arrival.dest} had ${format.value(before)} and merged ${merged} from ${from}. ` +
            'Only the incoming elements remained.'
          for (const loss of changes) if (loss.kind === 'forget') yield cite([arrival, loss], text)
        }
      }
    },
  },
  // Only for a run that a message storm stopped, because a full state may repeat known elements.
  { ...noDedup, reasons: ['capped'] },
  {
    slug: 'merge-not-gossiped',
    title: "Merged elements don't spread",
    cause:
      'The replica may gossip only the elements from "add" requests, so those from "merge" requests never reach the other replicas.',
    fix: 'Check that gossip includes the elements from both "add" and "merge" requests.',
    *evidence(run) {
      const example = [...run.replicas.stored].find((value) => hasSpread(run, value))
      if (example === undefined) return
      for (const [value, [write]] of findOnlyMerged(run)) {
        const missing = run.replicas.nodesMissing(value)
        if (!write || missing.length === 0 || missing.includes(write.node)) continue
        const mergeTime = format.time(write.sent.deliveries[0]?.at ?? write.invokedAt)
        const text =
          `${write.node} merged ${format.value(value)} at ${mergeTime}, ` +
          `but ${format.list(missing)} didn't have it at the end. ` +
          `Added elements spread, such as ${format.value(example)}, but no merged one did.`
        yield cite([write], text)
      }
    },
    isRefutedBy: (run) => findOnlyMerged(run).some(([value]) => hasSpread(run, value)),
  },
  neverForwards,
  {
    slug: 'unnumbered-acks',
    title: 'Acks have no sequence number',
    cause:
      'A delayed or duplicated ack looks like the ack for the next batch. If that batch was lost, the node may never resend it.',
    fix:
      'Number each batch and echo the number in its ack. ' +
      "Ignore acks that don't match the pending batch. " +
      'An RPC does this for you, because its reply names the request.',
    evidence: findStaleAcks,
    // Losing an element without a stale ack points to a more general retry bug.
    isRefutedBy: (run, hasFailed) => hasFailed && [...findStaleAcks(run)].length === 0,
  },
  stalledSender,
  fireAndForget,
  { ...noTimer, reasons: ['value-missing', 'value-late'] },
]

/** The client merges and gossip messages from which a node learned an element. */
function findMerges(run: Run) {
  const changesByCause = groupBy(run.events('learn', 'forget'), ({ cause }) => cause)
  return [...changesByCause.values()].flatMap((changes) => {
    const { body, from, arrival } = run.triggerOf(changes[0])
    if (!body || body.type === 'add' || !changes.some(({ kind }) => kind === 'learn')) return []
    const incoming = run.replicas.valuesIn(body)
    const after = run.replicas.valuesAt(arrival.dest, changes.at(-1))
    const isOverwrite = after.length === incoming.size && after.every((value) => incoming.has(value))
    return { type: body.type, from, arrival, changes, incoming, isOverwrite }
  })
}

/** The elements that clients merged but never added. */
const findOnlyMerged = (run: Run) =>
  [...findWrites(run, workload)].filter(([, writes]) =>
    writes.every(({ request }) => request.type === 'merge'),
  )

const hasSpread = (run: Run, value: Value) =>
  [...run.replicas.learned(value).values()].some((event) => run.triggerOf(event).kind !== 'client')

/** A node's last attempt to send an element was lost, and then an ack for an earlier message arrived. */
function* findStaleAcks(run: Run) {
  for (const value of run.replicas.stored) {
    const learned = run.replicas.learned(value)
    if (learned.size === run.nodes.length) continue
    const lost = run.messages({ carrying: value }).findLast(({ event }) => !learned.has(event.dest))
    if (!lost || lost.deliveries.length > 0) continue
    const { src, dest, at, id } = lost.event
    for (const ack of run.messages({ from: dest, to: src })) {
      const arrival = ack.deliveries.find((delivery) => delivery.id > id)
      if (!arrival || ack.event.id > id || !isBareAck(run, ack)) continue
      const text =
        `${src} sent ${format.value(value)} to ${dest} at ${format.time(at)}, and it was lost. ` +
        `At ${format.time(arrival.at)}, ${src} received ${format.value(ack.event.body)}, ` +
        `which ${dest} had sent at ${format.time(ack.event.at)} for an earlier message. ` +
        `${src} hadn't retried when the run ended at ${format.time(run.endsAt)}.`
      yield cite([lost, ack], text)
    }
  }
}

/** A response with no field that could identify the message it acknowledges. */
function isBareAck(run: Run, { event, isReply }: SentMessage): boolean {
  const { type, ...fields } = withoutIds(event.body)
  const isBare = Object.values(fields).every((field) => field === true || field === event.src)
  return isBare && !isReply && run.triggerOf(event).from === event.dest
}
