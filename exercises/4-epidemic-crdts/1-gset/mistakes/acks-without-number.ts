import type { Run } from '../../../../lib/check/run.ts'
import { show, time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { carries, type Sent } from '../../../../lib/trace/facts.ts'

export const acksWithoutNumber: Mistake = {
  slug: 'acks-without-number',
  title: "An ack doesn't say what it confirms",
  cause:
    "An ack that comes late or twice looks like the ack of the next batch. If that batch was lost, it's never sent again.",
  fix: 'Number the batches, send the number back in the ack, and ignore an ack with any other number. `node.rpc` does that for you.',
  instead: ['tells-once', 'no-timer'],
  evidence,
  // A program that also loses elements without a stale ack doesn't retry properly at all.
  isRefutedBy: (run) => evidence(run) === undefined,
}

function evidence(run: Run): string | undefined {
  const { knowledge, serverMessages, live } = run.facts
  for (const { value, learned } of knowledge.values()) {
    if (learned.size === live.size) continue
    const lost = serverMessages.findLast(
      ({ event }) => !learned.has(event.dest) && carries(event.body, value),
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
      return `${src} sent ${show(value)} to ${dest} at ${time(at)}, and it was lost. At ${time(arrival.at)} ${src} got ${show(ack.event.body)}, which ${dest} had sent at ${time(ack.event.at)} for an earlier message. ${src} never sent it ${show(value)} again.`
    }
  }
  return undefined
}

/** It goes back to the sender of the message in hand, and has nothing but a type. */
function isBareAck({ trace }: Run, { event }: Sent): boolean {
  const cause = trace.events[event.cause ?? -1]
  return (
    cause?.kind === 'deliver' &&
    cause.src === event.dest &&
    Object.keys(event.body).every((field) => field === 'type' || field === 'msg_id')
  )
}
