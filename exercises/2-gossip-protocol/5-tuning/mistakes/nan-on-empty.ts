import type { Mistake } from '#checks'
import { detectDivisionByZero } from '#mistakes'

export const nanOnEmpty: Mistake = {
  slug: 'nan-on-empty',
  title: 'The ratio is no number when there is nothing yet',
  explainsCrashes: true,
  cause:
    'messages_per_op divides by the broadcasts received, and at first there are none: 0 / 0 is NaN, which JSON does not have.',
  fix: 'Answer 0 while no broadcast has been received.',
  evidence: (run) =>
    detectDivisionByZero(run, { report: 'gossip_stats', ratio: 'messages_per_op', by: 'broadcast' }),
}
