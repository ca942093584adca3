import { type Finding, formatTime, formatValue, holds, type Run } from '#checks'

/** Who comes to know a value does so within this time of the first node that knew it. */
export function reachesAllWithin(run: Run, withinMs: number): Finding {
  for (const { value, learned } of run.index.replicaState.values()) {
    const [first] = learned.values()
    const last = [...learned.values()].at(-1)
    if (first === undefined || last === undefined || last.at <= first.at + withinMs) continue
    return {
      kind: 'fails',
      at: first.at + withinMs,
      message: `${first.node} learned ${formatValue(value)} at ${formatTime(first.at)}. Everybody should know it within ${formatTime(withinMs)}, by ${formatTime(first.at + withinMs)}; ${last.node} learned it at ${formatTime(last.at)}.`,
    }
  }
  return holds
}
