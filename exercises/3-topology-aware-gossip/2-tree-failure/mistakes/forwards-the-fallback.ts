import { formatList, formatTime, formatValue, type Mistake, pluralize, runEndTime } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isTimedOut, treeTalkOf } from '../checks/ack-waits.ts'
import { outagesOf } from '../checks/outages.ts'

export const forwardsTheFallback: Mistake = {
  slug: 'forwards-the-fallback',
  title: 'What came directly is sent along the tree again',
  cause:
    'A direct message is handled like one that came along the tree. Each node that gets it sends it on, to the dead neighbour too, waits in vain, and delivers directly to all the others.',
  fix: 'Give direct messages a type of their own. Whoever gets one stores the value and sends it nowhere: the others of its side are sent it as well.',
  /** A node that got a value directly sent it on to the neighbour that was down, waited for it, and fell back in its turn. */
  evidence(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    const down = outagesOf(run).filter(({ kind }) => kind === 'down')
    for (const wait of waits) {
      const cause = run.trace.events[wait.send.cause ?? -1]
      if (cause?.kind !== 'deliver' || !isTimedOut(wait, runEndTime(run))) continue
      const rescue = direct.find(
        ({ sent, keys }) => sent.event.message === cause.message && keys.includes(wait.key),
      )
      const isDown = down.some(
        ({ node, from, to }) => node === wait.neighbour && from <= wait.send.at && to > wait.send.at,
      )
      if (rescue === undefined || !isDown) continue
      const own = direct.filter(
        ({ sent: { event }, keys }) =>
          event.src === wait.node && keys.includes(wait.key) && event.at >= wait.due,
      )
      if (own.length === 0) continue
      return `${rescue.sent.event.src} sent ${formatValue(wait.value)} directly to ${wait.node}, past a node that was silent. ${wait.node} sent it on to ${wait.neighbour} at ${formatTime(wait.send.at)}, which was down, and when no acknowledgement came it fell back itself: ${pluralize(own.length, 'message')} more, to ${formatList(own.map(({ sent }) => sent.event.dest))}.`
    }
    return undefined
  },
}
