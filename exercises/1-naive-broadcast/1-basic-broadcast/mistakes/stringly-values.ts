import type { Mistake } from '#checks'
import { detectTypeCoercion } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const conflatesNumbersAndStrings: Mistake = {
  slug: 'stringly-values',
  title: 'Numbers and strings are mixed up',
  cause: 'Values are used as object keys or converted to strings, so 1 and "1" collide.',
  fix: 'Store values in a set that distinguishes 1 from "1". Don\'t convert them before forwarding.',
  evidence: (run) => detectTypeCoercion(run, workload),
}
