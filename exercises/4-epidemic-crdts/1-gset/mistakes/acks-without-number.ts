import { cite, type Evidence, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { containsValue, type SentMessage } from '#trace'

export const acksWithoutSequenceNumber: Mistake = {
  slug: 'acks-without-number',
  title: 'Acks have no sequence number',
  cause:
    "A delayed or duplicated ack looks like the ack for the next batch. If that batch was lost, it's never resent.",
  fix: "Number each batch and echo the number in its ack. Ignore acks that don't match the pending batch. An RPC does this for you, because its reply names the request.",
  evidence: detectStaleAck,
  // Losing an element without a stale ack points to a more general retry bug.
  isRefutedBy: (run) => [...detectStaleAck(run)].length === 0,
}

function* detectStaleAck(run: Run): Iterable<Evidence> {
  const { replicaState, serverMessages, liveNodes } = run.index
  for (const { value, learned } of replicaState.values()) {
    if (learned.size === liveNodes.size) continue
    const lost = serverMessages.findLast(
      ({ event }) => !learned.has(event.dest) && containsValue(event.body, value),
    )
    if (lost === undefined || lost.deliveries.length > 0) continue
    const { src, dest, at, id } = lost.event
    for (const ack of serverMessages) {
      const arrival = ack.deliveries.find((delivery) => delivery.id > id)
      if (
        arrival === undefined ||
        ack.event.src !== dest ||
        ack.event.dest !== src ||
        ack.event.id > id ||
        !isBareAck(run, ack)
      )
        continue
      yield cite(
        [lost, ack],
        `${src} sent ${formatValue(value)} to ${dest} at ${formatTime(at)}, and it was lost. At ${formatTime(arrival.at)}, ${src} received ${formatValue(ack.event.body)}, which ${dest} had sent at ${formatTime(ack.event.at)} for an earlier message. ${src} never retried.`,
      )
    }
  }
}

/** A response with no field that identifies the message it acknowledges. */
function isBareAck({ trace }: Run, { event }: SentMessage): boolean {
  const cause = trace.events[event.cause ?? -1]
  return (
    cause?.kind === 'deliver' &&
    cause.src === event.dest &&
    Object.keys(event.body).every((field) => field === 'type' || field === 'msg_id')
  )
}
