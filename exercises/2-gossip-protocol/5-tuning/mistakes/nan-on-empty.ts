import type { Mistake } from '#checks'
import { detectDivisionByZero } from '#mistakes'

export const nanOnEmpty: Mistake = {
  slug: 'nan-on-empty',
  title: 'Division by zero in the stats',
  explainsCrashes: true,
  cause:
    "Before the first broadcast, the node divides by zero to compute messages_per_op. JSON can't represent the resulting NaN.",
  fix: 'Return 0 until the first broadcast arrives.',
  evidence: (run) =>
    detectDivisionByZero(run, {
      requestType: 'gossip_stats',
      ratioField: 'messages_per_op',
      denominatorType: 'broadcast',
    }),
}
