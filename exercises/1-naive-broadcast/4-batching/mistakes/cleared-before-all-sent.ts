import { formatTime, formatValue, type Mistake } from '#checks'
import { type Batch, batchesOf } from '../checks/batches.ts'
import { staysOf } from '../checks/time-in-buffer.ts'

export const clearedBeforeAllSent: Mistake = {
  slug: 'cleared-before-all-sent',
  title: 'The buffer is cleared before all of it was sent',
  cause:
    'The buffer is emptied, or its values are marked as sent, inside the loop over the neighbours, so that the first neighbour gets them and the others find nothing.',
  fix: 'Take the values out of the buffer once, before the loop, and send that same list to every neighbour.',
  /**
   * Whatever a node sent one neighbour it never sent another; and in one step it gave a client's value to one of them,
   * and next an empty batch to one that lacked the value to the end. (That a node told only one neighbour proves less: in
   * a tree it may have no other.)
   */
  evidence(run) {
    const batches = batchesOf(run)
    const told = new Map<string, string>()
    for (const { sent, values = [] } of batches) {
      const { src, dest } = sent.event
      for (const value of values) {
        const key = `${src} ${JSON.stringify(value)}`
        if ((told.get(key) ?? dest) !== dest) return undefined
        told.set(key, dest)
      }
    }
    const { at: endAt } = run.trace.end
    const holders = new Map([...run.index.replicaState.values()].map((known) => [known.value, known.holders]))
    for (const { node, value, left, isOwn } of staysOf(run)) {
      if (!isOwn || left === undefined) continue
      const empty = batches.find(
        ({ sent, values }) =>
          values?.length === 0 && isNextInStep(left, sent) && !holders.get(value)?.has(sent.event.dest),
      )
      if (empty === undefined) continue
      const { dest } = empty.sent.event
      return `At ${formatTime(left.event.at)} ${node} sent ${formatValue(value)} to ${left.event.dest}, and next an empty batch to ${dest}, which lacked ${formatValue(value)} to the end at ${formatTime(endAt)}.`
    }
    return undefined
  },
}

function isNextInStep({ event: one }: Batch['sent'], { event: next }: Batch['sent']): boolean {
  return next.src === one.src && next.cause === one.cause && next.at === one.at && next.id > one.id
}
