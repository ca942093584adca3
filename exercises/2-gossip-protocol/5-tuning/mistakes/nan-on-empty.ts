import type { Mistake } from '#checks'
import { detectDivisionByZero } from '#mistakes'

export const nanOnEmpty: Mistake = {
  slug: 'nan-on-empty',
  title: 'Division by zero in the stats',
  explainsCrashes: true,
  cause:
    "messages_per_op divides by the number of broadcasts received, which starts at 0. 0 / 0 is NaN, which JSON can't represent.",
  fix: 'Return 0 until the first broadcast arrives.',
  evidence: (run) =>
    detectDivisionByZero(run, {
      requestType: 'gossip_stats',
      ratioField: 'messages_per_op',
      denominatorType: 'broadcast',
    }),
}
