import { formatTime, formatValue, type Mistake, observed } from '#checks'
import { findDeparture, hasGossipCaused } from '../checks/elements.ts'

export const mergesVectorsTooEarly: Mistake = {
  slug: 'merges-numbers-first',
  title: 'Merge treats new adds as removed',
  cause:
    'The merge mistakes each new tag for one that it has already seen and removed. This happens if it merges the version vectors before it compares elements.',
  fix: 'Use the pre-merge version vector to decide which elements to keep. Then merge the vectors.',
  *evidence(run, finding) {
    const departure = findDeparture(run, finding)
    if (departure?.expected !== 'present' || departure.sender === undefined) return
    const { element, node, event, sender } = departure
    yield observed(
      [event],
      `${node} dropped ${formatValue(element.value)} at ${formatTime(event.at)} after gossip from ${sender}. No node ever stored an element from gossip.`,
    )
  },
  isRefutedBy: (run) => hasGossipCaused(run, 'learn'),
}
