import { cite, formatValue, type Mistake, type Run } from '#checks'
import { getTreeTraffic } from '../checks/ack-waits.ts'

export const acksMissing: Mistake = {
  slug: 'acks-missing',
  title: 'Missing acks',
  cause:
    'Nodes store and forward a value without sending "broadcast_ack", so every neighbor looks dead to the sender.',
  fix: 'When a node sends you a value, send { type: "broadcast_ack", message } to src, either immediately or once your subtree has acked. Reply to clients with "broadcast_ok" instead.',
  *evidence(run, finding) {
    if (finding?.reason !== 'missing-ack' || hasAcks(run)) return
    for (const { node, neighbor, value, arrival } of getTreeTraffic(run).waits)
      yield cite(
        [arrival],
        `${neighbor} received ${formatValue(value)} from ${node}. No node sent a "broadcast_ack" in this run.`,
      )
  },
  isRefutedBy: hasAcks,
}

function hasAcks({ index }: Run): boolean {
  return index.serverMessages.some(({ event }) => event.body.type === 'broadcast_ack')
}
