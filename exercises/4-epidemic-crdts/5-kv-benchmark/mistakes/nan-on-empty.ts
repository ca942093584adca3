import type { Mistake } from '#checks'
import { detectDivisionByZero } from '#mistakes'
import { reportType, requestTypes } from '../bounds.ts'

export const nanOnEmpty: Mistake = {
  slug: 'nan-on-empty',
  title: 'Division by zero before the first write',
  explainsCrashes: true,
  cause:
    "msgs_per_write divides by the number of client writes, which is 0 on some nodes. 0 / 0 is NaN and 5 / 0 is Infinity, and JSON can't represent either.",
  fix: 'Report 0 until the node has received a client write.',
  evidence: (run) =>
    detectDivisionByZero(run, {
      requestType: reportType,
      ratioField: 'msgs_per_write',
      denominatorType: requestTypes.writeType,
    }),
}
