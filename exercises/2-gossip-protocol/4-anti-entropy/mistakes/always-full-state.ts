import { formatNumber, formatOccurrences, formatTime, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { findDigestConflicts, findDigestSamples } from '../checks/digests.ts'
import { findRedundantTransfers } from '../checks/idle-traffic.ts'

export const alwaysFullState: Mistake = {
  slug: 'always-full-state',
  title: 'Full state in every exchange',
  cause:
    'The node sends all its values before comparing digests, so converged nodes keep sending their full state.',
  fix: 'Send only the digest first (remote_messages may be null). Send values only if the reply reports a mismatch.',
  /** Ignores state that is sent in response to a message, or because equal sets have different digests. */
  evidence(run) {
    const transfers = findRedundantTransfers(run, workload).filter(
      ({ unsolicited, stateSize }) => unsolicited.size * 2 > stateSize,
    )
    const [example] = transfers
    if (example === undefined || transfers.length < minTransfers) return undefined
    if (findDigestConflicts(findDigestSamples(run)).some(({ kind }) => kind === 'same-set')) return undefined
    const { src, dest, at } = example.first.event
    return `After convergence, nodes sent most of their state unprompted ${formatOccurrences(transfers.length)}. For example, at ${formatTime(at)}, ${src} started sending ${formatNumber(example.unsolicited.size)} of ${pluralize(example.stateSize, 'value')} to ${dest}.`
  },
}

/** A few transfers could be late responses to a real mismatch. */
const minTransfers = 5
