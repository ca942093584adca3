import { formatTime, formatValue, type Mistake, pluralize, type Run } from '#checks'
import { getTreeTraffic } from '../checks/ack-waits.ts'

export const acksMissing: Mistake = {
  slug: 'acks-missing',
  title: 'Missing acks',
  cause:
    'Nodes store and forward a value without sending "broadcast_ack", so every neighbor looks dead to the sender.',
  fix: 'When a node sends you a value, send { type: "broadcast_ack", message } to src, either immediately or once your subtree has acked. Reply to clients with "broadcast_ok" instead.',
  supersedes: ['timeout-never-fires', 'resends-forever'],
  evidence(run) {
    if (hasAcks(run)) return undefined
    const delivered = getTreeTraffic(run).waits.filter(({ arrival }) => arrival !== undefined)
    const [first] = delivered
    if (first?.arrival === undefined) return undefined
    return `${first.neighbor} received ${formatValue(first.value)} from ${first.node} at ${formatTime(first.arrival.at)} and sent no "broadcast_ack". The tree delivered ${pluralize(delivered.length, 'value')} in this run without a single ack.`
  },
  isRefutedBy: hasAcks,
}

function hasAcks({ index }: Run): boolean {
  return index.serverMessages.some(({ event }) => event.body.type === 'broadcast_ack')
}
