import { cite, formatList, formatValue, type Mistake } from '#checks'
import { findWaves } from '../checks/waves.ts'

export const samplesWithReplacement: Mistake = {
  slug: 'with-replacement',
  title: 'Sampling with replacement',
  reasons: ['duplicate-target'],
  cause:
    'Each peer is picked from the full candidate list, so the same peer can come up twice. With fanout 2, the value is then sent to only one node.',
  fix: 'Sample without replacement: shuffle a copy of the list and take the first peers, or remove each pick from the copy.',
  *evidence(run) {
    for (const { node, value, fanout, sends } of findWaves(run).waves) {
      const first = sends.filter(({ event }) => event.cause === sends[0]?.event.cause)
      const dests = first.map(({ event }) => event.dest)
      // More sends than the fanout suggest that the node forwarded the value twice instead.
      if (new Set(dests).size === dests.length || dests.length > fanout) continue
      yield cite(first, `In a single step, ${node} sent ${formatValue(value)} to ${formatList(dests, 8)}.`)
    }
  },
}
