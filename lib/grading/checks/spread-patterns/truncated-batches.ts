import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Fewer rounds could look alike by coincidence. */
const minRounds = 3

/** Matches a batch size cap: batches either repeat the same values or form a sliding window of two or more. */
export function matchTruncatedBatches({
  run,
  value,
  from,
  startEvent,
  learnedFrom,
}: PropagationStall): StallPattern | undefined {
  const later = getOutgoingGossip(run, from).filter(({ event }) => event.id > startEvent.id)
  if (later.some(({ isAmbiguous }) => isAmbiguous)) return undefined
  const batches = later.filter(({ keys }) => keys.size > 0)
  const [first] = batches
  const { size: rounds } = new Set(
    batches.flatMap(({ event }) => (event.dest === learnedFrom ? [] : event.at)),
  )
  if (first === undefined || rounds < minRounds) return undefined
  const { size } = first.keys
  if (batches.some(({ keys }) => keys.size !== size || keys.has(valueKey(value)))) return undefined
  const common = { at: first.event.at, messages: batches.length }
  if (batches.every(({ keys }) => [...keys].every((key) => first.keys.has(key))))
    return {
      kind: 'repeated-batch',
      ...common,
      values: [...first.keys].map((key) => JSON.parse(key) as Value),
    }
  // Deltas can happen to have equal sizes, but only a sliding window overlaps the previous batch.
  const isOverlapping = batches.every(({ event, keys }, index) => {
    const previous = batches.slice(0, index).findLast((batch) => batch.event.at < event.at)
    return previous === undefined || [...keys].some((key) => previous.keys.has(key))
  })
  const knownCount = [...run.index.replicaState.values()].filter(
    ({ learned, holders }) => holders.has(from) && (learned.get(from)?.id ?? first.event.id) < first.event.id,
  ).length
  return isOverlapping && size > 1 && knownCount > size
    ? { kind: 'sliding-window', ...common, values: size, knownCount }
    : undefined
}
