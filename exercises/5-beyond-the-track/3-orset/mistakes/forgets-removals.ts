import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findDeviation, hasGossipCaused } from '../checks/elements.ts'

export const forgetsRemovals: Mistake = {
  slug: 'forgets-removals',
  title: 'Gossip restores removed elements',
  cause:
    'The node keeps no record of a removal, or its merge ignores that record. The element then looks new when another replica gossips it.',
  fix: "Track each node's highest add counter in a version vector. If an incoming tag is covered by your vector but missing from your set, it was removed. Don't add it back.",
  *evidence(run, finding) {
    const deviation = findDeviation(run, finding)
    if (deviation?.expected !== 'absent' || deviation.sender === undefined) return
    const { element, node, event, sender } = deviation
    const loss = element.changes.findLast((change) => change.node === node && change.id < event.id)
    if (loss === undefined) return
    yield cite(
      [loss, event],
      `${node} removed ${formatValue(element.value)} at ${formatTime(loss.at)}, and gossip from ${sender} restored it at ${formatTime(event.at)}. No removal ever took effect on another node.`,
    )
  },
  isRefutedBy: (run) => hasGossipCaused(run, 'forget'),
}
