import { formatTime, type Mistake, type Run, step } from '#checks'
import { type FinalRead, findFinalReads } from '../checks/convergence.ts'
import { returnsWrite } from '../checks/reads.ts'
import { findMessagesWithWrite, getWrites, isLost, isLwwMode, type VersionedWrite } from '../checks/writes.ts'

export const noRetransmission: Mistake = {
  slug: 'told-once',
  title: 'No retransmission',
  cause: 'Each write is sent only once, so a peer that is unreachable at that moment never receives it.',
  fix: 'Exchange state periodically, or resend each version until the peer acks it.',
  evidence(run) {
    const finalReads = findFinalReads(run)
    // A version that no node kept could not have been resent.
    const survives = (write: VersionedWrite) =>
      finalReads.some(({ read }) => read.key === write.key && returnsWrite(read, write))
    const example = finalReads
      .flatMap((finalRead) => findUndeliveredWrites(run, finalRead))
      .find(({ write }) => survives(write))
    if (example === undefined || hasRetransmissions(run)) return undefined
    const { write, read, message } = example
    return `At ${formatTime(message.event.at)}, ${step.sent(message, String(write.value)).text} ${read.node} still lacked that version at ${formatTime(read.received.at)}. No node ever sent a version to the same peer twice.`
  },
}

/** Writes that a read lacks because every message that carried them to its node was dropped. */
function findUndeliveredWrites(run: Run, { read, expected, quietSince }: FinalRead) {
  const { node, versions = [], received } = read
  return expected.flatMap((write) => {
    if (write.node === node || (!isLwwMode(run) && !isLost(write, versions))) return []
    const messages = findMessagesWithWrite(run, write, node).filter(({ event }) => event.at < received.at)
    const allDropped = messages.every(({ deliveries, drops }) => deliveries.length === 0 && drops.length > 0)
    const message = messages.at(-1)
    return message && allDropped && message.event.at <= quietSince ? [{ write, read, message }] : []
  })
}

function hasRetransmissions(run: Run): boolean {
  return getWrites(run).some((write) =>
    run.trace.plan.nodes.some((dest) => {
      const senders = findMessagesWithWrite(run, write, dest).map(({ event }) => event.src)
      return new Set(senders).size < senders.length
    }),
  )
}
