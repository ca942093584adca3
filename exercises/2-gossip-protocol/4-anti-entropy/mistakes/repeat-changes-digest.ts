import { cite, formatList, formatTime, formatValue, type Mistake } from '#checks'
import {
  type DigestPair,
  findDigestPairs,
  getWrites,
  hasSameDigest,
  hasSameSet,
} from '../checks/digest-pairs.ts'

export const duplicatesChangeDigest: Mistake = {
  slug: 'repeat-changes-digest',
  title: 'Duplicates change the digest',
  reasons: ['unstable-digest'],
  cause:
    'The node updates its digest even for a value it already has. An XOR-based digest then loses the value, while a sum-based digest counts it twice.',
  fix: 'Check seen.has(value) first, and update the digest only for new values.',
  /** The digest changed after a duplicate broadcast but was stable when there were no writes. */
  *evidence(run) {
    const sameSetPairs = findDigestPairs(run).filter(hasSameSet)
    const withoutWrites = sameSetPairs.filter((pair) => getWrites(pair).length === 0)
    if (withoutWrites.length === 0 || !withoutWrites.every(hasSameDigest)) return
    for (const pair of sameSetPairs.filter((other) => !hasSameDigest(other) && hasOnlyBroadcasts(other))) {
      const { before, after } = pair
      const duplicates = getWrites(pair).map(({ request }) => formatValue(request.message))
      yield cite(
        [before.operation, ...getWrites(pair), after.operation],
        `By ${formatTime(after.at)}, ${after.node} had received ${formatList(duplicates)} again, and its digest changed from ${formatValue(before.digest)} to ${formatValue(after.digest)}.`,
      )
    }
  },
}

function hasOnlyBroadcasts(pair: DigestPair): boolean {
  const writes = getWrites(pair)
  return writes.length > 0 && writes.every(({ request }) => request.type === 'broadcast')
}
