import { cite, formatNumber, type Mistake } from '#checks'
import { measureTrafficChange } from '../checks/configured-traffic.ts'

export const ignoresConfigure: Mistake = {
  slug: 'ignores-configure',
  title: '"configure" barely changes the traffic',
  reasons: ['traffic-increase-too-small'],
  cause:
    'The "configure" handler doesn\'t apply the fanout or the interval to the running timer, or nearly all traffic is independent of both.',
  fix: 'Update the fanout variable that each round uses. Cancel the gossip timer and restart it with gossip_interval_ms.',
  *evidence(run) {
    const traffic = measureTrafficChange(run)
    if (traffic === undefined || traffic.slow === 0) return
    const ratio = traffic.fast / traffic.slow
    if (ratio > noiseFactor || ratio < 1 / noiseFactor) return
    const [before, after] = traffic.settings
    yield cite(
      [traffic.reconfigure],
      `The cluster sent ${formatNumber(traffic.slow)} messages/s with ${before}, and ${formatNumber(traffic.fast)} with ${after}.`,
    )
  },
}

/** Rates within this factor of each other count as unchanged. */
const noiseFactor = 1.15
