import { formatTime, formatType, formatValue } from '../../common/format.ts'
import { getHandlerLabel } from '../../simulator/trace/event.ts'
import { cite } from '../checks/evidence.ts'
import type { Mistake } from './mistake.ts'

/** The reply to `requestType` has a `ratioField`, whose denominator counts requests of `denominatorType`. */
export type RatioSpec = { requestType: string; ratioField: string; denominatorType: string }

export const divisionByZero = ({ requestType, ratioField: field, denominatorType }: RatioSpec): Mistake => ({
  slug: 'division-by-zero',
  title: "A metric isn't a finite number",
  cause:
    'The node may divide by its number of client writes, which is zero at first. ' +
    'In JavaScript, arithmetic on undefined also gives NaN. ' +
    "JSON can't represent NaN or Infinity.",
  fix: 'If it divides by the number of client writes, report 0 until the first one. Otherwise, look for another zero divisor, or in JavaScript an undefined operand.',
  exampleTask: '2.5',
  explainsCrashes: true,
  /** Detects a ratio that came out as NaN or Infinity while its denominator was still zero. */
  *evidence({ trace, index }) {
    const { end } = trace
    for (const operation of index.operations) {
      const { request, node, sent, reply } = operation
      const [arrival] = sent.deliveries
      if (request.type !== requestType || arrival === undefined) continue
      const hasDenominator = index.operations.some(
        (other) =>
          other.node === node &&
          other.request.type === denominatorType &&
          (other.sent.deliveries[0]?.id ?? arrival.id) < arrival.id,
      )
      if (hasDenominator) continue
      const context = `At ${formatTime(arrival.at)}, ${node} received ${formatType(requestType)} before its first "${denominatorType}".`
      const handlerThrew =
        end.kind === 'threw' && end.node === node && end.while === getHandlerLabel(requestType)
      if (handlerThrew && /NaN|Infinity|finite|not a number/i.test(end.error)) {
        yield cite([operation], `${context} Its handler threw: ${end.error}.`)
      }
      const ratio = reply?.body[field]
      if (reply !== undefined && (ratio === null || /^(nan|-?infinity)$/i.test(String(ratio))))
        yield cite([operation], `${context} Its ${field} was ${formatValue(ratio)}.`)
    }
  },
})
