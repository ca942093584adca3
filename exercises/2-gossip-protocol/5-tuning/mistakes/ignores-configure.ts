import { formatNumber, type Mistake } from '#checks'
import { measureTrafficChange } from '../checks/configured-traffic.ts'

export const ignoresConfigure: Mistake = {
  slug: 'ignores-configure',
  title: '"configure" has no effect',
  cause: 'The "configure" handler replies but updates neither the fanout nor the running timer.',
  fix: 'Update the fanout variable that each round uses. Cancel the gossip timer and restart it with gossip_interval_ms.',
  evidence(run) {
    const traffic = measureTrafficChange(run)
    if (traffic === undefined || traffic.slow === 0) return undefined
    const ratio = traffic.fast / traffic.slow
    if (ratio > noiseFactor || ratio < 1 / noiseFactor) return undefined
    const [before, after] = traffic.settings
    return `The cluster sent ${formatNumber(traffic.slow)} messages/s with ${before}, and ${formatNumber(traffic.fast)} with ${after}.`
  },
}

/** Rates within this factor of each other count as unchanged. */
const noiseFactor = 1.15
