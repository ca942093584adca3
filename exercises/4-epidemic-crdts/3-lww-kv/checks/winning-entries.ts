import type { Run } from '#checks'
import type { Brought } from './entries.ts'
import { compareEntries } from './entry-order.ts'
import type { Showing } from './shown-entries.ts'

/** For each key the entry that wins, the nodes that show another one at the end, and those that a message taught it. */
export type Winner = { winner: Brought; isMerged: boolean; missing: string[]; reached: string[] }

export function winnersIn(run: Run, showing: Showing): Winner[] {
  const end = { id: run.trace.events.length }
  return showing.entries.keys.flatMap((key): Winner[] => {
    const [winner] = showing.entries.ofKey(key).sort((a, b) => compareEntries(b.entry, a.entry))
    if (winner === undefined) return []
    const others = run.trace.plan.nodes.filter((node) => node !== winner.at)
    const missing = others.filter((node) => showing.at(node, key, end) !== winner)
    const reached = others.filter((node) => showing.of(node, key).some(({ brought }) => brought === winner))
    return [{ winner, isMerged: winner.operation.request.type === 'kv_merge', missing, reached }]
  })
}
