import {
  areVectorsEqual,
  type Finding,
  findVersionedWrites,
  formatTime,
  formatValue,
  formatVector,
  holds,
  isVersionVector,
  type Run,
} from '#checks'
import { historyOf, keyText } from './version-words.ts'

/** Every write is answered the vector that it should get: its context, and its own number in its client's entry. */
export function vectorsAsDocumented(run: Run): Finding {
  for (const { operation, arrival, key, value, context, vc, reportedVc } of findVersionedWrites(run)) {
    const said = operation.reply?.body.vc
    if (operation.reply === undefined || (reportedVc !== undefined && areVectorsEqual(reportedVc, vc)))
      continue
    const { client, node } = operation
    const shown = isVersionVector(said) ? formatVector(said) : `${formatValue(said)}, which is no vector`
    return {
      kind: 'fails',
      at: arrival.at,
      message: `At ${formatTime(arrival.at)} ${client} wrote ${keyText(key)} = ${formatValue(value)} at ${node} with the context ${formatVector(context)}, and was answered ${shown}. It should be ${formatVector(vc)}: the context, and for ${client} the number of its writes of this key, this one included.`,
      chain: historyOf(run, key, arrival),
    }
  }
  return holds
}
