import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findDeviation, hasGossipCaused } from '../checks/elements.ts'

export const mergesVectorsTooEarly: Mistake = {
  slug: 'merges-numbers-first',
  title: 'Merge treats new adds as removed',
  cause:
    'The merge mistakes each new tag for one that it has already seen and removed. This happens if it merges the version vectors before it compares elements.',
  fix: 'Use the pre-merge version vector to decide which elements to keep. Then merge the vectors.',
  *evidence(run, finding) {
    const deviation = findDeviation(run, finding)
    if (deviation?.expected !== 'present' || deviation.sender === undefined) return
    const { element, node, event, sender } = deviation
    yield cite(
      [event],
      `${node} dropped ${formatValue(element.value)} at ${formatTime(event.at)} after gossip from ${sender}. No node ever stored an element from gossip.`,
    )
  },
  isRefutedBy: (run) => hasGossipCaused(run, 'learn'),
}
