import type { Mistake } from '#checks'
import { detectDivisionByZero } from '#mistakes'
import { reportType, requestTypes } from '../bounds.ts'

export const nanOnEmpty: Mistake = {
  slug: 'nan-on-empty',
  title: 'Division by zero before the first write',
  explainsCrashes: true,
  cause:
    'A node with no client writes divides by zero to compute msgs_per_write. The result is NaN or Infinity, neither of which is valid JSON.',
  fix: 'Report 0 until the node has received a client write.',
  evidence: (run) =>
    detectDivisionByZero(run, {
      requestType: reportType,
      ratioField: 'msgs_per_write',
      denominatorType: requestTypes.writeType,
    }),
}
