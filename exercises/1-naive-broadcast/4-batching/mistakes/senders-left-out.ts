import { formatTime, formatValue, type Mistake, type Run } from '#checks'
import { type Value, valueKey } from '#trace'
import { type Batch, batchesOf } from '../checks/batches.ts'

export const sendersLeftOut: Mistake = {
  slug: 'senders-left-out',
  title: 'Who sent one value of a batch gets none of it',
  cause:
    'The sender is left out of the whole batch, not of its own values only, and so never hears of the others in it.',
  fix: 'Keep with each value in the buffer whom it came from, and leave out for each neighbour only what that neighbour sent. If nothing is left, send it nothing.',
  /**
   * Every batch goes to all that its node ever sends any, but to the one that sent the last of the values in it: not even
   * where that one lacks others of them to the end.
   */
  evidence(run) {
    const steps = new Map<string, Batch[]>()
    const dests = new Map<string, Set<string>>()
    for (const batch of batchesOf(run)) {
      const { src, dest, at } = batch.sent.event
      const key = `${src} ${at} ${JSON.stringify(batch.values)}`
      steps.set(key, [...(steps.get(key) ?? []), batch])
      dests.set(src, (dests.get(src) ?? new Set()).add(dest))
    }
    const missed: string[] = []
    for (const step of steps.values()) {
      const [{ sent, values = [] } = { sent: undefined }] = step
      const last = values.at(-1)
      if (sent === undefined || last === undefined) continue
      const { src, at } = sent.event
      const from = sourceOf(run, src, last)
      const told = new Set(step.map(({ sent: { event } }) => event.dest))
      const others = [...(dests.get(src) ?? [])]
      if (others.some((other) => told.has(other) === (other === from))) return undefined
      if (from === undefined || told.size === others.length) continue
      const lacks = values.find((value) => sourceOf(run, src, value) !== from && !holds(run, from, value))
      if (lacks === undefined) continue
      missed.push(
        `At ${formatTime(at)} ${src} sent a batch with ${formatValue(lacks)} and ${formatValue(last)}, and none to ${from}, from which it had ${formatValue(last)}. It had ${formatValue(lacks)} from elsewhere, and ${from} lacked it to the end at ${formatTime(run.trace.end.at)}.`,
      )
    }
    return missed.length < enough ? undefined : missed[0]
  },
}

/** So many times a neighbour must have been left out: once can have other reasons. */
const enough = 3

/** The client or node from which a node learned a value. */
function sourceOf({ trace, index }: Run, node: string, value: Value): string | undefined {
  const cause = index.replicaState.get(valueKey(value))?.learned.get(node)?.cause
  const event = trace.events[cause ?? -1]
  return event?.kind === 'deliver' ? event.src : undefined
}

function holds({ index }: Run, node: string, value: Value): boolean {
  return index.replicaState.get(valueKey(value))?.holders.has(node) ?? false
}
