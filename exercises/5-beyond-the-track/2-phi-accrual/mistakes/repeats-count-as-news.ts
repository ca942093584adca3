import type { Mistake } from '#checks'
import { compare } from '../checks/heartbeats.ts'
import { explainedBy } from '../checks/phi.ts'

export const repeatsCountAsNews: Mistake = {
  slug: 'repeats-count-as-news',
  title: 'An old entry counts as a sign of life',
  cause: "Others keep repeating a crashed node's last entry. If that resets the silence, its φ never climbs.",
  fix: 'Note the time and a gap only for an entry that is strictly higher than the one you hold.',
  evidence: (run) =>
    explainedBy(
      run,
      'an entry that was already known counts as news',
      { isNews: (entry, held) => compare(entry, held) >= 0 },
      { isNews: (entry, held) => entry[0] >= held[0] },
      { isNews: () => true },
    ),
}
