import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { type DigestPair, findDigestPairs, getWrites, hasSameDigest } from '../checks/digest-pairs.ts'

export const staleDigest: Mistake = {
  slug: 'stale-digest',
  title: 'Stale digest',
  reasons: ['digest-collision', 'unstable-digest'],
  cause: 'The cached digest is updated on broadcast, but not when values arrive in a digest_sync.',
  fix: 'Add all new values through one function that also updates or invalidates the digest.',
  *evidence(run) {
    const grown = findDigestPairs(run).filter(
      ({ before, after }) => after.values.length > before.values.length,
    )
    const grownBySync = grown.filter((pair) => hasOnlyWritesOfType(pair, 'digest_sync'))
    const grownByBroadcast = grown.filter((pair) => hasOnlyWritesOfType(pair, 'broadcast'))
    const stale = grownBySync.filter(
      ({ before, after }) => after.values.length - before.values.length >= minValues,
    )
    if (!grownBySync.every(hasSameDigest)) return
    if (grownByBroadcast.length === 0 || grownByBroadcast.some(hasSameDigest)) return
    for (const { before, after } of stale)
      yield cite(
        [before.operation, after.operation],
        `Between ${formatTime(before.at)} and ${formatTime(after.at)}, "digest_sync" grew ${after.node}'s set from ${before.values.length} to ${pluralize(after.values.length, 'value')}, but its digest stayed ${formatValue(after.digest)}.`,
      )
  },
}

/** A single new value could leave the digest unchanged through a collision. */
const minValues = 2

function hasOnlyWritesOfType(pair: DigestPair, type: string): boolean {
  return getWrites(pair).every(({ request }) => request.type === type)
}
