import { valueKey } from '../../../simulator/protocol/message.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Who no longer shows a value has nothing to send. */
export function matchDroppedValue({ run, value, from }: PropagationStall): StallPattern | undefined {
  const isHeld = run.index.replicaState.get(valueKey(value))?.holders.has(from) ?? false
  const last = run.trace.events.findLast(
    (event) => event.kind === 'forget' && event.node === from && event.value === value,
  )
  return isHeld || last === undefined ? undefined : { kind: 'forgot', at: last.at }
}
