import { valueKey } from '../../../simulator/protocol/message.ts'
import type { Run } from '../run.ts'

/** A half-open interval during which there was nothing new to gossip. */
export type IdleInterval = { from: number; to: number }

/** Each interval starts `afterMs` after the live nodes converge, and ends at the next state change. */
export function findIdleIntervals(run: Run, afterMs: number): IdleInterval[] {
  const keysByNode = new Map<string, Set<string>>()
  const allKeys = new Set<string>()
  const idle: IdleInterval[] = []
  let convergedAt: number | undefined
  for (const event of run.events('start', 'crash', 'learn', 'forget')) {
    if (event.kind === 'start') {
      keysByNode.set(event.node, new Set())
    } else if (event.kind === 'crash') {
      keysByNode.delete(event.node)
    } else if (event.kind === 'learn') {
      const key = valueKey(event.value)
      keysByNode.get(event.node)?.add(key)
      allKeys.add(key)
    } else {
      keysByNode.get(event.node)?.delete(valueKey(event.value))
    }
    if (convergedAt !== undefined && event.at > convergedAt + afterMs)
      idle.push({ from: convergedAt + afterMs, to: event.at })
    const hasConverged = [...keysByNode.values()].every(({ size }) => size === allKeys.size)
    convergedAt = hasConverged ? event.at : undefined
  }
  const end = run.endsAt
  if (convergedAt !== undefined && end > convergedAt + afterMs)
    idle.push({ from: convergedAt + afterMs, to: end })
  return idle
}
