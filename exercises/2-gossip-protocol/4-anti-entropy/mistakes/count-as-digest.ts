import type { Mistake } from '#checks'
import { digestIsACount } from '../checks/digest-of-size.ts'

export const countAsDigest: Mistake = {
  slug: 'count-as-digest',
  title: 'The digest is only a count',
  cause:
    'The digest says how many values there are, and nothing of what they are. Two nodes that each hold one value the other lacks look alike, and never exchange them.',
  fix: 'Make the digest from the values themselves: turn each into text with JSON.stringify, sort these texts, and hash JSON.stringify of the sorted list, in which [1, 2] and [12] differ.',
  evidence: digestIsACount,
}
