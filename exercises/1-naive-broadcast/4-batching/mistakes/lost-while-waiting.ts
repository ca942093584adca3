import { formatTime, formatValue, type Mistake, pluralize, type Run } from '#checks'
import { batchesOf } from '../checks/batches.ts'
import { type Stay, staysOf } from '../checks/time-in-buffer.ts'

export const lostWhileWaiting: Mistake = {
  slug: 'lost-while-waiting',
  title: 'What comes while a node waits for answers is lost',
  cause:
    'Values that come between a batch and its answers are never sent: they are thrown away when the buffer is cleared after the await, or not put into it at all.',
  fix: 'Take the values out of the buffer before the first await (buffer.splice(0, maxBatch)), and let new ones enter it, and leave it, meanwhile: a batch need not wait for the answers to the one before.',
  /**
   * Values that clients brought while their node waited for the answer to a batch never left it, though later ones did;
   * and all others left.
   */
  evidence(run) {
    const waits = waitsOf(run)
    if (waits.length === 0) return undefined
    const own = staysOf(run).filter(({ isOwn }) => isOwn)
    const lost: { stay: Stay; wait: Wait }[] = []
    for (const stay of own.filter(({ left }) => left === undefined)) {
      const { node, learned } = stay
      const wait = waits.find(
        ({ node: by, from, to }) => by === node && from <= learned.at && learned.at <= to,
      )
      const isPassed = own.some((other) => other.node === node && other.left && other.learned.at > learned.at)
      if (wait === undefined) return undefined
      if (isPassed) lost.push({ stay, wait })
    }
    const [first] = lost
    if (first === undefined || lost.length < enough) return undefined
    const { node, value, learned } = first.stay
    return `${formatValue(value)} came to ${node} at ${formatTime(learned.at)}, while ${node} waited from ${formatTime(first.wait.from)} to ${formatTime(first.wait.to)} for answers to a batch, and never left it. So it went with ${pluralize(lost.length, 'value')}, all of which came during such a wait; what came at other times left.`
  },
}

type Wait = { node: string; from: number; to: number }

/** So many values must be lost: one or two can have come at such a time by chance. */
const enough = 3

/** From each batch that asks for an answer to that answer. */
function waitsOf(run: Run): Wait[] {
  return batchesOf(run).flatMap(({ sent: { event, reply } }) => {
    const [arrival] = reply?.deliveries ?? []
    return arrival === undefined ? [] : [{ node: event.src, from: event.at, to: arrival.at }]
  })
}
