import {
  areVectorsEqual,
  type Finding,
  formatValue,
  formatVector,
  holds,
  isVersionVector,
  mergeVectors,
  type Run,
} from '#checks'
import { readingsOf, readingText } from './version-reads.ts'

/** Every read hands out, beside the versions, the context with which a write would cover them all. */
export function handsOutContext(run: Run): Finding {
  for (const reading of readingsOf(run)) {
    const { operation, shown, arrival } = reading
    if (shown === undefined || shown.length === 0) continue
    const expected = mergeVectors(shown.map(({ vc }) => vc))
    const context = operation.reply?.body.context
    if (isVersionVector(context) && areVectorsEqual(context, expected)) continue
    const said =
      context === undefined
        ? 'There was no context'
        : `The context was ${isVersionVector(context) ? formatVector(context) : formatValue(context)}`
    return {
      kind: 'fails',
      at: arrival.at,
      message: `${readingText(reading)}. ${said}; it should be ${formatVector(expected)}, of each client's entries the largest.`,
    }
  }
  return holds
}
