import type { Mistake } from '#checks'
import { citeConflict, type DigestSample, findDigestConflicts, findDigestSamples } from '../checks/digests.ts'

export const ambiguousDigestEncoding: Mistake = {
  slug: 'ambiguous-digest-encoding',
  title: 'Ambiguous digest encoding',
  reasons: ['digest-collision'],
  cause:
    'Values are hashed as plain strings, so 1 and "1" look the same, and two concatenated values can look like one.',
  fix: 'Hash an unambiguous encoding. JSON.stringify on the sorted array preserves both quotes and element boundaries.',
  /** For some separator, digests collide exactly when the joined, unquoted values are equal. */
  *evidence(run) {
    const samples = findDigestSamples(run)
    const conflicts = findDigestConflicts(samples).filter(({ kind }) => kind === 'same-digest')
    const isExplained = [',', '', '\0'].some(
      (separator) =>
        conflicts.every(({ earlier, later }) => encode(earlier, separator) === encode(later, separator)) &&
        encodingDeterminesDigest(samples, separator),
    )
    if (isExplained) yield* conflicts.map(citeConflict)
  },
}

function encodingDeterminesDigest(samples: readonly DigestSample[], separator: string): boolean {
  const byText = new Map<string, string>()
  return samples.every((sample) => {
    const [text, digest] = [encode(sample, separator), JSON.stringify(sample.digest)]
    const before = byText.get(text)
    byText.set(text, digest)
    return before === undefined || before === digest
  })
}

function encode({ values }: DigestSample, separator: string): string {
  return values.map(String).sort().join(separator)
}
