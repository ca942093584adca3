import { uniqBy } from 'es-toolkit/array'
import { groupBy, maxBy } from '../../common/collections.ts'
import { formatOccurrences, formatTime, formatValue } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import { explainStorm } from '../checks/network/storm-loop.ts'
import type { Mistake } from './mistake.ts'

export const noDedup: Mistake = {
  slug: 'no-dedup',
  title: 'Known values are forwarded again',
  cause:
    'The node forwards a value that it already has, so each repeat spreads again, ' +
    'and can loop forever around a cycle. ' +
    'Its deduplication may be missing, come too late, or forget values.',
  fix: "Forward a value only if it isn't in a set of seen values. Add it before sending it, and never remove it.",
  exampleTask: '1.1',
  /**
   * Detects a node that forwards a value again each time a peer sends it. Repeated client requests don't count, because
   * a node may forward those and still deduplicate messages from its peers.
   */
  *evidence(run) {
    // A loop that runs without any value has another cause, even if values later ride along.
    const storm = explainStorm(run)
    if (storm && storm.value === undefined) return
    const relays = run.forwards().flatMap((sent) => {
      const trigger = run.triggerOf(sent)
      return trigger.kind === 'node' ? { sent, received: trigger.body } : []
    })
    for (const value of run.replicas.stored) {
      const label = formatValue(value)
      const carriers = relays
        .filter(
          ({ sent, received }) =>
            run.replicas.isCarriedBy(sent.event.body, value) && run.replicas.isCarriedBy(received, value),
        )
        .map(({ sent }) => sent)
      // Several sends for one delivery indicate a different mistake.
      const counted = uniqBy(carriers, ({ event }) => `${event.src} ${event.dest} ${event.cause}`)
      const sendsByLink = groupBy(counted, ({ event }) => `${event.src} sent ${label} to ${event.dest}`)
      const busiest = maxBy(sendsByLink, ([, sends]) => sends.length)
      if (busiest === undefined || busiest[1].length < 3) continue
      const [description, sends] = busiest
      const times = sends.map(({ event }) => event.at)
      const firstAt = formatTime(times[0] ?? 0)
      const lastAt = formatTime(times.at(-1) ?? 0)
      yield cite(
        [sends[0], sends[1], sends[2]],
        `${description} ${formatOccurrences(times.length)} between ${firstAt} and ${lastAt}, ` +
          'each time in response to receiving it.',
      )
    }
  },
}
