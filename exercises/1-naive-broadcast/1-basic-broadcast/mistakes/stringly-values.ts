import type { Mistake } from '#checks'
import { detectTypeCoercion } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const stringlyValues: Mistake = {
  slug: 'stringly-values',
  title: 'Numbers and strings are mixed up',
  cause: 'Values are kept as an object\'s keys or turned into text on the way, so that 1 and "1" become one.',
  fix: 'Keep values in a Set, which holds 1 and "1" apart, and send them on as they came.',
  evidence: (run) => detectTypeCoercion(run, workload),
}
