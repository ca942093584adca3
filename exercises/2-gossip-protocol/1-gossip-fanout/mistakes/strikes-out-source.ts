import { cite, formatNumber, formatValue, type Mistake, pluralize } from '#checks'
import { findWaves, getExpectedSize, type Wave } from '../checks/waves.ts'

export const sourceRemovedAfterSampling: Mistake = {
  slug: 'strikes-out-source',
  title: 'Sender excluded after sampling',
  reasons: ['too-few-targets'],
  cause:
    'The node samples from all its peers and only then skips the sender, so the value goes to fewer peers than the fanout requires.',
  fix: "Exclude the sender (src in the handler's second parameter) before sampling.",
  /** Relayed waves are one peer short about as often as the source would be sampled. All other waves are complete. */
  *evidence(run) {
    const peers = run.trace.plan.nodes.length - 1
    const waves = findWaves(run).waves
    const relayed = waves.filter(({ from }) => from !== undefined)
    const shortWaves = new Set(
      relayed.filter((wave) => countTargets(wave) === getExpectedSize(run, wave) - 1 && !isEchoed(wave)),
    )
    const isComplete = (wave: Wave) => countTargets(wave) === getExpectedSize(run, wave) && !isEchoed(wave)
    // If the fanout covers all peers, removing the source still leaves a complete wave.
    const expected = relayed.reduce((sum, { fanout }) => sum + (fanout < peers ? fanout / peers : 0), 0)
    if (shortWaves.size < minShortWaves) return
    if (!waves.every((wave) => shortWaves.has(wave) || isComplete(wave))) return
    if (Math.abs(shortWaves.size - expected) > expected / 3) return
    for (const { node, value, from, receipt, sends, fanout } of shortWaves)
      yield cite(
        [receipt, ...sends],
        `${node} forwarded ${formatValue(value)} from ${from} to ${pluralize(sends.length, 'peer')}, despite fanout ${fanout}. ${formatNumber(shortWaves.size)} of ${pluralize(relayed.length, 'wave')} triggered by gossip were one peer short, and none triggered by a client.`,
      )
  },
}

/** Fewer short waves could be a coincidence. */
const minShortWaves = 20

function countTargets({ sends }: Wave): number {
  return new Set(sends.map(({ event }) => event.dest)).size
}

function isEchoed({ sends, from }: Wave): boolean {
  return sends.some(({ event }) => event.dest === from)
}
