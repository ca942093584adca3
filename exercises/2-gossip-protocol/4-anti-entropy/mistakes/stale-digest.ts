import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { bringing, type DigestPair, digestPairs, sameDigest } from '../checks/digest-pairs.ts'

export const staleDigest: Mistake = {
  slug: 'stale-digest',
  title: 'The digest stays as it was',
  cause:
    'When values come with a digest_sync, the digest does not change; when clients broadcast them, it does. It is kept from before, or only broadcast works new values into it.',
  fix: 'Let one function take in new values, wherever they come from, and let it bring the digest up to date, or throw the kept one away.',
  /** A node's digest changed with what clients broadcast, and never with what came by `digest_sync`. */
  evidence(run) {
    const grown = digestPairs(run).filter(({ before, after }) => after.values.length > before.values.length)
    const [synced, told] = [
      grown.filter((pair) => only(pair, 'digest_sync')),
      grown.filter((pair) => only(pair, 'broadcast')),
    ]
    const stale = synced.find(
      ({ before, after }) => after.values.length - before.values.length >= leastValues,
    )
    if (stale === undefined || !synced.every(sameDigest)) return undefined
    if (told.length === 0 || told.some(sameDigest)) return undefined
    const { before, after } = stale
    return `At ${formatTime(after.at)} ${after.node} held ${pluralize(after.values.length, 'value')}, of which ${after.values.length - before.values.length} had come with a "digest_sync" since ${formatTime(before.at)}. Its digest was ${formatValue(after.digest)}, as before.`
  },
}

/** A single new value may have been given no mark of its own. */
const leastValues = 2

/** Whether it was by such requests, and no others, that anything can have come in between. */
function only(pair: DigestPair, type: string): boolean {
  return bringing(pair).every(({ request }) => request.type === type)
}
