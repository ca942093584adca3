import { formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { patienceMs, treeTalkOf } from '../checks/ack-waits.ts'

export const mixesUpTwins: Mistake = {
  slug: 'mixes-up-twins',
  title: '1 and "1" wait in the same place',
  cause:
    'What waits is kept under a text that is made from the value, or as a field of an object. A number and the text that reads the same then share one place, and one acknowledgement clears both.',
  fix: 'Keep what waits in a Map with the value itself as the key, or under JSON.stringify(value), which keeps the quotes.',
  supersedes: ['counts-neighbours'],
  /**
   * Of a number and its text, both sent to the same neighbour, `pending` counts one. Nothing else is missing from it, not
   * even where another value waits for that neighbour too.
   */
  evidence(run) {
    const { waits } = treeTalkOf(run, workload)
    let evidence: string | undefined
    for (const { node, at, body, answeredId } of countsOf(run, 'check_acks')) {
      const open = waits.filter(
        ({ node: own, send, ack }) =>
          own === node &&
          send.id < answeredId &&
          at - send.at < patienceMs &&
          (ack === undefined || ack.id > answeredId),
      )
      const apart = new Map(open.map((wait) => [`${wait.neighbour} ${wait.value}`, wait]))
      if (typeof body.pending === 'number' && body.pending < apart.size) return undefined
      const neighbours = new Set(open.map(({ neighbour }) => neighbour))
      if (apart.size === open.length || apart.size === neighbours.size || body.pending !== apart.size)
        continue
      const twin = open.find((wait) => apart.get(`${wait.neighbour} ${wait.value}`) !== wait)
      const other = twin && apart.get(`${twin.neighbour} ${twin.value}`)
      if (twin === undefined || other === undefined) continue
      evidence ??= `${node} had sent ${twin.neighbour} both ${formatValue(twin.value)} and ${formatValue(other.value)} by ${formatTime(at)}, and neither was acknowledged. "check_acks" counted one of them: pending: ${formatValue(body.pending as never)}.`
    }
    return evidence
  },
}
