import { groupBy } from '../../../common/collections.ts'
import type { ClassManifest } from '../records/records.ts'
import { type ClassLearner, hasPermanentId, listLearners, removeCopySuffix } from './learners.ts'
import type { LearnerEntry } from './moodle.ts'

/**
 * Pairs of gradebook rows that may be one person: their names have the same words, or one adds words to the other.
 * Names prove nothing, so this never merges rows. Each row is paired with its first match, which bounds the list.
 */
export function listLookalikes(manifest: ClassManifest): string[][] {
  const rows = listLearners(manifest).map((learner) => ({ learner, words: splitName(learner) }))
  const byKey = groupBy(
    rows.flatMap(({ learner, words }) => listKeys(words).map((key) => ({ learner, key }))),
    ({ key }) => key,
  )
  const areDistinct = (a: LearnerEntry, b: LearnerEntry) =>
    (hasPermanentId(a) && hasPermanentId(b)) ||
    (a.account !== undefined && b.account !== undefined && a.source === b.source)
  const mayBeSame = (a: ClassLearner, b: ClassLearner) =>
    a !== b && !a.entries.some((one) => b.entries.some((other) => areDistinct(one, other)))
  const pairs = new Map<string, string[]>()
  for (const { learner, words } of rows) {
    const [match] = words
      .flatMap((_, index) => [...listKeys(words.slice(index)), ...listKeys(words.slice(0, index))])
      .flatMap((key) => byKey.get(key)?.find((other) => mayBeSame(learner, other.learner)) ?? [])
    if (match === undefined) continue
    const pair = [learner.name, match.learner.name].sort()
    pairs.set(JSON.stringify(pair), pair)
  }
  return [...pairs.values()]
}

/** Ignores case, accents, punctuation and task numbers. */
function splitName({ entries: [{ name }] }: ClassLearner): string[] {
  const plain = removeCopySuffix(name.normalize('NFKD').toLowerCase())
  return plain.replace(/[\u0300-\u036f]|(?<!\d)\d\.\d(?!\d)/g, '').match(/[\p{L}\p{M}]+|\d+/gu) ?? []
}

/** Either name may come first, and Canvas joins them. Numbers keep their order, so team-1-2 isn't team-2-1. */
function listKeys(words: string[]): string[] {
  if (words.some((word) => /\d/.test(word))) return [words.join(' ')]
  return words.length === 0 ? [] : [words.join(''), [...words.slice(-1), ...words.slice(0, -1)].join('')]
}
