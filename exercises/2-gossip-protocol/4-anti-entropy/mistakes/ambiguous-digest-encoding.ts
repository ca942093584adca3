import type { Mistake } from '#checks'
import { clashesIn, clashText, type Digested, digestsOf } from '../checks/digests.ts'

export const ambiguousDigestEncoding: Mistake = {
  slug: 'ambiguous-digest-encoding',
  title: 'Different values look the same in the digest',
  cause:
    'The values go into the digest as plain text. So 1 and "1" leave the same mark, and two values that are strung together may read as one.',
  fix: 'Hash a text from which the values could be read back: JSON.stringify keeps the quotes of a string, and of a whole sorted list the borders as well.',
  /**
   * Written down without quotes, with commas or nothing or a border that no value holds between them, those different
   * sets look the same that had one digest, and no others had.
   */
  evidence(run) {
    const digested = digestsOf(run)
    const clashes = clashesIn(digested).filter(({ kind }) => kind === 'same-digest')
    const [clash] = clashes
    const isSo = [',', '', '\0'].some(
      (between) =>
        clashes.every(({ one, other }) => asText(one, between) === asText(other, between)) &&
        isTold(digested, between),
    )
    return isSo && clash !== undefined ? clashText(clash) : undefined
  },
}

/** Whether all sets that look the same had one digest. */
function isTold(digested: readonly Digested[], between: string): boolean {
  const byText = new Map<string, string>()
  return digested.every((one) => {
    const [text, digest] = [asText(one, between), JSON.stringify(one.digest)]
    const before = byText.get(text)
    byText.set(text, digest)
    return before === undefined || before === digest
  })
}

function asText({ values }: Digested, between: string): string {
  return values.map(String).sort().join(between)
}
