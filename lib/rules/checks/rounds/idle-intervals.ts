import { valueKey } from '../../../simulator/protocol/message.ts'
import type { Run } from '../run.ts'

/** A half-open interval during which there was nothing new to gossip. */
export type IdleInterval = { from: number; to: number }

/** Each interval starts `afterMs` after the live nodes converge, and ends at the next state change. */
export function findIdleIntervals(run: Run, afterMs: number): IdleInterval[] {
  const keysByNode = new Map<string, Set<string>>()
  const allKeys = new Set<string>()
  const idle: IdleInterval[] = []
  let missing = 0
  let convergedAt: number | undefined
  const recount = () => {
    missing = 0
    for (const keys of keysByNode.values()) missing += allKeys.size - keys.size
  }
  for (const event of run.trace.events) {
    if (event.kind === 'start') {
      keysByNode.set(event.node, new Set())
      recount()
    } else if (event.kind === 'crash') {
      keysByNode.delete(event.node)
      recount()
    } else if (event.kind === 'learn') {
      const key = valueKey(event.value)
      keysByNode.get(event.node)?.add(key)
      allKeys.add(key)
      recount()
    } else if (event.kind === 'forget') {
      keysByNode.get(event.node)?.delete(valueKey(event.value))
      recount()
    } else continue
    if (convergedAt !== undefined && event.at > convergedAt + afterMs)
      idle.push({ from: convergedAt + afterMs, to: event.at })
    convergedAt = missing === 0 ? event.at : undefined
  }
  const end = run.endsAt
  if (convergedAt !== undefined && end > convergedAt + afterMs)
    idle.push({ from: convergedAt + afterMs, to: end })
  return idle
}
