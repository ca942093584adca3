import type { Mistake } from '#checks'
import { compareEntries } from '../checks/heartbeats.ts'
import { detectRuleChange } from '../checks/phi.ts'

export const staleEntriesCountAsHeartbeats: Mistake = {
  slug: 'repeats-count-as-news',
  title: 'Stale entries count as heartbeats',
  cause: "Peers keep relaying a crashed node's last entry. If that counts as a heartbeat, its φ never rises.",
  fix: 'Record the time and a gap only for an entry that is strictly newer than yours.',
  evidence: (run) =>
    detectRuleChange(
      run,
      'a repeated entry counts as a heartbeat',
      { isNewer: (entry, stored) => compareEntries(entry, stored) >= 0 },
      { isNewer: (entry, stored) => entry[0] >= stored[0] },
      { isNewer: () => true },
    ),
}
