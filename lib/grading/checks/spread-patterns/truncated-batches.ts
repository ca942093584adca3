import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Fewer rounds may be alike by chance. */
const leastRounds = 3

/**
 * A list that is cut short holds the same values for ever, or as many each time while newer ones push older ones out.
 * One value a message is how whoever sends each for itself does it, and shows nothing.
 */
export function matchTruncatedBatches({
  run,
  value,
  from,
  since,
  learnedFrom,
}: PropagationStall): StallPattern | undefined {
  const later = getOutgoingGossip(run, from).filter(({ event }) => event.id > since.id)
  if (later.some(({ isAmbiguous }) => isAmbiguous)) return undefined
  const lists = later.filter(({ keys }) => keys.size > 0).map(({ event, keys }) => ({ event, keys }))
  const [first] = lists
  const { size: rounds } = new Set(lists.flatMap(({ event }) => (event.dest === learnedFrom ? [] : event.at)))
  if (first === undefined || rounds < leastRounds) return undefined
  const { size } = first.keys
  if (lists.some(({ keys }) => keys.size !== size || keys.has(valueKey(value)))) return undefined
  const common = { from: first.event.at, messages: lists.length }
  if (lists.every(({ keys }) => [...keys].every((key) => first.keys.has(key))))
    return { kind: 'same-values', ...common, values: [...first.keys].map((key) => JSON.parse(key) as Value) }
  // Lists of news are as long by chance; one that is cut holds much of what the one before it held.
  const isRepeated = lists.every(({ event, keys }, index) => {
    const before = lists.slice(0, index).findLast((list) => list.event.at < event.at)
    return before === undefined || [...keys].some((key) => before.keys.has(key))
  })
  const known = [...run.index.replicaState.values()].filter(
    ({ learned, holders }) => holders.has(from) && (learned.get(from)?.id ?? first.event.id) < first.event.id,
  ).length
  return isRepeated && size > 1 && known > size
    ? { kind: 'full-lists', ...common, values: size, known }
    : undefined
}
