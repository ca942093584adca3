import { formatList, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { wavesOf } from '../checks/waves.ts'

export const withReplacement: Mistake = {
  slug: 'with-replacement',
  title: 'The same peer is drawn twice for one wave',
  cause:
    'Each peer is drawn from all candidates anew, so the same one may come up again. With a fanout of 2 the wave then reaches one node instead of two.',
  fix: 'Draw without replacement: shuffle a copy of the list and take the first ones, or take each drawn peer out of the copy.',
  /** In one go a node sent the same value to the same peer more than once. */
  evidence(run) {
    const { waves } = wavesOf(run)
    const double = waves.flatMap(({ node, value, sends }) => {
      const first = sends.filter(({ event }) => event.cause === sends[0]?.event.cause)
      const dests = first.map(({ event }) => event.dest)
      return new Set(dests).size < dests.length ? [{ node, value, dests, at: first[0]?.event.at ?? 0 }] : []
    })
    const [first] = double
    if (first === undefined) return undefined
    const { node, value, dests, at } = first
    return `At ${formatTime(at)} ${node} sent ${formatValue(value)} to ${formatList(dests, 8)}. In this run that happened in ${double.length} of ${pluralize(waves.length, 'wave')}.`
  },
}
