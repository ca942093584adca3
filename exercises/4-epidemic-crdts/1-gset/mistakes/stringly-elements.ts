import type { Mistake } from '#checks'
import { detectTypeCoercion } from '#mistakes'
import { workload } from '../bounds.ts'

export const conflatesNumbersAndStrings: Mistake = {
  slug: 'stringly-elements',
  title: 'Numbers and strings are conflated',
  cause: 'Elements are used as object keys or converted to strings, so 1 and "1" collide.',
  fix: 'Store elements in a set that distinguishes 1 from "1". Don\'t convert them before sending.',
  evidence: (run) => detectTypeCoercion(run, workload),
}
