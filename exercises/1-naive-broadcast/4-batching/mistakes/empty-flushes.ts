import { formatNumber, formatTime, type Mistake, pluralize } from '#checks'
import { batchesOf } from '../checks/batches.ts'

export const emptyFlushes: Mistake = {
  slug: 'empty-flushes',
  title: 'Batches are sent with nothing in them',
  cause:
    'A batch is sent without a look at what is in it. The buffer may be empty when the timer fires, or nothing is left of it for a neighbour once the values that came from there are taken out.',
  fix: 'Look at the very list that is to go to a neighbour, and send it only if something is in it.',
  needsExactTiming: true,
  /** A node sent batches with nothing in them at moments when it sent nothing to anybody. */
  evidence(run) {
    const batches = batchesOf(run)
    const filled = new Set(
      batches
        .filter(({ values }) => values?.length !== 0)
        .map(({ sent: { event } }) => `${event.src} ${event.at}`),
    )
    const empty = batches.filter(({ values }) => values?.length === 0)
    // Beside a filled one, an empty batch may come of a buffer that was emptied on the way from neighbour to neighbour.
    const idle = empty.find(({ sent: { event } }) => !filled.has(`${event.src} ${event.at}`))
    if (idle === undefined) return undefined
    const { src, dest, at } = idle.sent.event
    return `At ${formatTime(at)} ${src} had nothing to send to ${dest} and sent it; ${formatNumber(empty.length)} of the ${pluralize(batches.length, 'batch', 'batches')} in this run were empty.`
  },
}
