import type { Mistake } from '#checks'
import { compareEntries } from '../checks/heartbeats.ts'
import { detectRuleChange } from '../checks/phi.ts'

export const staleEntriesCountAsHeartbeats: Mistake = {
  slug: 'repeats-count-as-news',
  title: 'Stale entries count as heartbeats',
  cause:
    "The node counts repeated copies of an entry as new heartbeats. Peers keep relaying a crashed node's last entry, so that node's φ never rises.",
  fix: 'Record a heartbeat only if the incoming entry is strictly newer than the stored one.',
  ...detectRuleChange(
    'a repeated entry counts as a heartbeat',
    { isNewer: (entry, stored) => compareEntries(entry, stored) >= 0 },
    { isNewer: (entry, stored) => entry[0] >= stored[0] },
    { isNewer: () => true },
  ),
}
