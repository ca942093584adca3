import { formatList, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findWaves } from '../checks/waves.ts'

export const samplesWithReplacement: Mistake = {
  slug: 'with-replacement',
  title: 'Sampling with replacement',
  cause:
    'Each peer is picked from the full candidate list, so the same peer can come up twice. With fanout 2, the value is then sent to only one node.',
  fix: 'Sample without replacement: shuffle a copy of the list and take the first peers, or remove each pick from the copy.',
  evidence(run) {
    const { waves } = findWaves(run)
    const withDuplicates = waves.flatMap(({ node, value, sends }) => {
      const first = sends.filter(({ event }) => event.cause === sends[0]?.event.cause)
      const dests = first.map(({ event }) => event.dest)
      return new Set(dests).size < dests.length ? [{ node, value, dests, at: first[0]?.event.at ?? 0 }] : []
    })
    const [first] = withDuplicates
    if (first === undefined) return undefined
    const { node, value, dests, at } = first
    return `At ${formatTime(at)}, ${node} sent ${formatValue(value)} to ${formatList(dests, 8)}. A peer was selected twice in ${withDuplicates.length} of ${pluralize(waves.length, 'wave')}.`
  },
}
