import { cite, formatNumber, formatOccurrences, formatTime, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { findDigestConflicts, findDigestSamples } from '../checks/digests.ts'
import { findRedundantTransfers } from '../checks/idle-traffic.ts'

export const alwaysFullState: Mistake = {
  slug: 'always-full-state',
  title: 'Full state in every exchange',
  reasons: ['redundant-state-transfer', 'idle-traffic-too-high'],
  cause:
    'The node sends all its values before comparing digests, so converged nodes keep sending their full state.',
  fix: 'Send only the digest first (remote_messages may be null). Send values only if the reply reports a mismatch.',
  /** Ignores state that is sent in response to a message, or because equal sets have different digests. */
  *evidence(run) {
    const transfers = findRedundantTransfers(run, workload).filter(
      ({ unsolicited, stateSize }) => unsolicited.size * 2 > stateSize,
    )
    if (transfers.length < minTransfers) return
    if (findDigestConflicts(findDigestSamples(run)).some(({ kind }) => kind === 'same-set')) return
    for (const {
      first: { event },
      unsolicited,
      stateSize,
    } of transfers)
      yield cite(
        [event],
        `At ${formatTime(event.at)}, after convergence, ${event.src} sent ${formatNumber(unsolicited.size)} of ${pluralize(stateSize, 'value')} that no peer had requested. Nodes did that ${formatOccurrences(transfers.length)}.`,
      )
  },
}

/** A few transfers could be late responses to a real mismatch. */
const minTransfers = 5
