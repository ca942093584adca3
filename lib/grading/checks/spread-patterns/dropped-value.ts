import { valueKey } from '../../../simulator/protocol/message.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Matches if the sender discarded the value from its own state. */
export function matchDroppedValue({ run, value, from }: PropagationStall): StallPattern | undefined {
  const stillHasValue = run.index.replicaState.get(valueKey(value))?.holders.has(from) ?? false
  const removal = run.trace.events.findLast(
    (event) => event.kind === 'forget' && event.node === from && event.value === value,
  )
  return stillHasValue || removal === undefined ? undefined : { kind: 'dropped-value', at: removal.at }
}
