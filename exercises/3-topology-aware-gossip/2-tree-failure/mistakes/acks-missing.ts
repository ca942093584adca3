import { formatTime, formatValue, type Mistake, pluralize, type Run } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { treeTalkOf } from '../checks/ack-waits.ts'

export const acksMissing: Mistake = {
  slug: 'acks-missing',
  title: 'Nobody acknowledges anything',
  cause:
    'A value that comes from a node is stored and sent on, and no "broadcast_ack" goes back. Every neighbour then looks dead to the one before it.',
  fix: 'When a value comes from a node, send { type: "broadcast_ack", message } to src: at once, or when all behind you have answered. A client gets "broadcast_ok" and nothing else.',
  supersedes: ['timeout-never-fires', 'resends-forever'],
  /** Values came along the tree, and in the whole run no node sent a `broadcast_ack`. */
  evidence(run) {
    if (hasAcks(run)) return undefined
    const came = treeTalkOf(run, workload).waits.filter(({ arrival }) => arrival !== undefined)
    const [first] = came
    if (first?.arrival === undefined) return undefined
    return `${first.neighbour} got ${formatValue(first.value)} from ${first.node} at ${formatTime(first.arrival.at)} and sent no "broadcast_ack" back. ${pluralize(came.length, 'value')} came along the tree to some node, and none was acknowledged in the whole run.`
  },
  isRefutedBy: hasAcks,
}

function hasAcks({ index }: Run): boolean {
  return index.serverMessages.some(({ event }) => event.body.type === 'broadcast_ack')
}
