import type { Mistake } from '#checks'
import { detectTypeCoercion } from '#mistakes'
import { workload } from '../bounds.ts'

export const stringlyElements: Mistake = {
  slug: 'stringly-elements',
  title: 'Numbers and strings are mixed up',
  cause: 'Elements are kept as the keys of an object, or turned into text, so that 1 and "1" become one.',
  fix: 'Keep them in a Set, which holds 1 and "1" apart, and send them on as they came.',
  evidence: (run) => detectTypeCoercion(run, workload),
}
