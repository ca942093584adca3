import { formatNumber, type Mistake } from '#checks'
import { knobOf } from '../checks/configured-traffic.ts'

export const ignoresConfigure: Mistake = {
  slug: 'ignores-configure',
  title: 'The settings change nothing',
  cause:
    'The handler of "configure" answers, and neither the peers of a round nor the running timer hear of it.',
  fix: 'Store the fanout where the rounds read it; cancel the timer that makes the rounds and set it anew with gossip_interval_ms.',
  /** All nodes were told to gossip much more, and sent as much as before. */
  evidence(run) {
    const turned = knobOf(run)
    if (turned === undefined || turned.slow === 0) return undefined
    const ratio = turned.fast / turned.slow
    if (ratio > same || ratio < 1 / same) return undefined
    const [before, after] = turned.settings
    return `With ${before} the nodes sent ${formatNumber(turned.slow)} messages a second, and with ${after} ${formatNumber(turned.fast)}.`
  },
}

/** What chance and the load's own changes make of equal rates. */
const same = 1.15
