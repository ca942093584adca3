import type { Mistake } from '#checks'
import { detectDivisionByZero } from '#mistakes'
import { report, requests } from '../bounds.ts'

export const nanOnEmpty: Mistake = {
  slug: 'nan-on-empty',
  title: 'The ratio is no number when there is nothing yet',
  explainsCrashes: true,
  cause:
    'msgs_per_write divides by the writes that clients brought to this node, and of some nodes there are none: 0 / 0 is NaN and 5 / 0 is Infinity, and JSON has neither.',
  fix: 'Answer 0 while no client has written at this node.',
  evidence: (run) => detectDivisionByZero(run, { report, ratio: 'msgs_per_write', by: requests.write }),
}
