import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findWaves, getCandidates, type Wave } from '../checks/waves.ts'

export const crashesWhenKExceedsPeers: Mistake = {
  slug: 'crashes-when-k-exceeds-peers',
  title: 'Crash when the fanout exceeds the peer count',
  explainsCrashes: true,
  cause:
    'The node tries to select `fanout` peers, even when fewer are available. It either picks from an empty array or loops forever looking for another distinct peer.',
  fix: 'Select min(fanout, number of candidates) peers. For example, shuffle the candidates and call slice(0, fanout).',
  *evidence(run) {
    const { end } = run.trace
    if (end.kind !== 'threw' && end.kind !== 'stuck' && end.kind !== 'out-of-memory') return
    const { waves } = findWaves(run)
    const hasTooFewPeers = (wave: Wave) => wave.fanout > getCandidates(run, wave).length
    const last = waves.findLast(({ node }) => node === end.node)
    if (last === undefined || !hasTooFewPeers(last) || !waves.some((wave) => !hasTooFewPeers(wave))) return
    const { node, value, receipt, fanout } = last
    // A later message could have caused the failure instead.
    if (run.trace.events.findLast((event) => event.kind === 'deliver' && event.dest === node) !== receipt)
      return
    const candidates = getCandidates(run, last).length
    yield cite(
      [receipt],
      `The program failed after ${node} received ${formatValue(value)} at ${formatTime(receipt.at)} with fanout ${fanout} and ${pluralize(candidates, 'eligible peer')}.`,
    )
  },
}
