import { formatTime, formatValue, type Run, runEndTime, type SetWorkload } from '#checks'
import { isTimedOut, treeTalkOf, type Wait } from './ack-waits.ts'
import { repeatsLists } from './deliveries.ts'
import { sideOf } from './tree-side.ts'

/** A time-out, to whom the node then sent the value directly, and who of that side was never sent it at all. */
export type Shortfall = { wait: Wait; told: string[]; left: string[] }

export function shortfallsIn(run: Run, workload: SetWorkload): Shortfall[] {
  if (repeatsLists(run, workload)) return []
  const { waits, direct } = treeTalkOf(run, workload)
  return waits.flatMap((wait): Shortfall[] => {
    if (!isTimedOut(wait, runEndTime(run))) return []
    // To answer a node that has come back and asks is no fallback.
    const told = direct
      .filter(
        ({ keys, sent: { event, isReply } }) =>
          !isReply && event.src === wait.node && keys.includes(wait.key),
      )
      .map(({ sent: { event } }) => event.dest)
    const side = [...sideOf(run, wait.neighbour, wait.node)].filter((node) => node !== wait.neighbour)
    const left = side.filter(
      (node) =>
        run.index.liveNodes.has(node) &&
        // Who has it has been told in some way.
        run.index.replicaState.get(wait.key)?.holders.has(node) !== true &&
        !waits.some(({ key, neighbour }) => key === wait.key && neighbour === node) &&
        !direct.some(({ keys, sent: { event } }) => keys.includes(wait.key) && event.dest === node),
    )
    return left.length === 0 ? [] : [{ wait, told: [...new Set(told)], left }]
  })
}

export function tell({ node, neighbour, value, send }: Wait): string {
  return `${node} sent ${formatValue(value)} to ${neighbour} at ${formatTime(send.at)} and no acknowledgement came in time.`
}
