import { getHandlerLabel } from '../../../simulator/trace/event.ts'
import { formatTime, formatType, formatValue } from '../format.ts'
import type { Run } from '../run.ts'

/** `report` is the request type, `ratio` is the reply field, and `by` is the request type that the denominator counts. */
export type RatioSpec = { report: string; ratio: string; by: string }

/** Detects a ratio that came out as NaN or Infinity because its denominator was still zero. */
export function detectDivisionByZero(
  { trace, index }: Run,
  { report, ratio: field, by }: RatioSpec,
): string | undefined {
  const { end } = trace
  for (const { request, node, sent, reply } of index.operations) {
    const [arrival] = sent.deliveries
    if (request.type !== report || arrival === undefined) continue
    const hasDenominator = index.operations.some(
      (other) =>
        other.node === node &&
        other.request.type === by &&
        (other.sent.deliveries[0]?.id ?? arrival.id) < arrival.id,
    )
    if (hasDenominator) continue
    const context = `At ${formatTime(arrival.at)}, ${node} received ${formatType(report)} before its first "${by}".`
    const handlerThrew = end.kind === 'threw' && end.node === node && end.while === getHandlerLabel(report)
    if (handlerThrew && /NaN|Infinity|finite|not a number/i.test(end.error)) {
      return `${context} Its handler threw: ${end.error}.`
    }
    const ratio = reply?.body[field]
    if (reply !== undefined && (ratio === null || /^(nan|-?infinity)$/i.test(String(ratio))))
      return `${context} Its ${field} was ${formatValue(ratio)}.`
  }
  return undefined
}
