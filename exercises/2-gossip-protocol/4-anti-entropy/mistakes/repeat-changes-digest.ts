import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { bringing, type DigestPair, digestPairs, sameDigest, sameSet } from '../checks/digest-pairs.ts'

export const repeatChangesDigest: Mistake = {
  slug: 'repeat-changes-digest',
  title: 'A value that comes again changes the digest',
  cause:
    'What a node holds already is worked into its digest when it comes once more, though the set stays as it is: an exclusive or takes it out again, and a sum counts it twice.',
  fix: 'Ask first whether the value is new, with seen.has(value), and only then change the digest.',
  /** What a node held was broadcast to it again, and its digest changed; where nothing came, it did not. */
  evidence(run) {
    const still = digestPairs(run).filter(sameSet)
    const quiet = still.filter((pair) => bringing(pair).length === 0)
    const changed = still.find((pair) => !sameDigest(pair) && onlyRepeats(pair))
    if (changed === undefined || quiet.length === 0 || !quiet.every(sameDigest)) return undefined
    const { before, after } = changed
    const again = bringing(changed).map(({ request }) => formatValue(request.message))
    return `Until ${formatTime(after.at)} ${after.node} was told ${formatList(again)} again, which it held already. Its digest was ${formatValue(before.digest)} before that, and ${formatValue(after.digest)} after.`
  },
}

function onlyRepeats(pair: DigestPair): boolean {
  const came = bringing(pair)
  return came.length > 0 && came.every(({ request }) => request.type === 'broadcast')
}
