import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { candidatesOf, wavesOf } from '../checks/waves.ts'

export const crashesWhenKExceedsPeers: Mistake = {
  slug: 'crashes-when-k-exceeds-peers',
  title: 'A fanout larger than the number of peers ends the program',
  explainsCrashes: true,
  cause:
    'The node draws as many peers as the fanout says, also when there are fewer: it draws from an empty list, or looks for one more different peer for ever.',
  fix: 'Draw min(fanout, number of candidates) peers. slice(0, fanout) of a shuffled list does that by itself.',
  /**
   * The program ended itself on a node that had heard a value with a fanout above the number of peers it could tell, and
   * had gone well as long as there were enough.
   */
  evidence(run) {
    const { end } = run.trace
    if (end.kind !== 'threw' && end.kind !== 'stuck' && end.kind !== 'out-of-memory') return undefined
    const { waves } = wavesOf(run)
    const excessive = (wave: (typeof waves)[number]) => wave.fanout > candidatesOf(run, wave).length
    const last = waves.findLast(({ node }) => node === end.node)
    if (last === undefined || !excessive(last) || !waves.some((wave) => !excessive(wave))) return undefined
    const { node, value, heard, fanout } = last
    const candidates = candidatesOf(run, last).length
    return `At ${formatTime(heard.at)} ${node} heard ${formatValue(value)} with a fanout of ${fanout} and ${candidates === 0 ? 'nobody' : pluralize(candidates, 'peer')} left to tell, and the program ended. Where there were enough peers it went on.`
  },
}
