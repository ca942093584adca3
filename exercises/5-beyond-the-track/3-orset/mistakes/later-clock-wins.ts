import {
  cite,
  type ElementVerdict,
  formatTime,
  formatValue,
  type Mistake,
  type Run,
  type SetUpdate,
} from '#checks'
import { valueKey } from '#trace'
import { getElements } from '../checks/elements.ts'

export const laterClockWins: Mistake = {
  slug: 'later-clock-wins',
  title: 'Timestamps resolve conflicts',
  cause:
    'The node relies on timestamps to order adds and removes. With clock skew, a later update can have a lower timestamp and be lost.',
  fix: 'When removing an element, record which of its tags the node has seen. Resolve conflicts with those tags instead of timestamps.',
  *evidence(run, finding) {
    const element = getElements(run).find(({ value }) => value === finding?.value)
    const winner = element && findLastWriter(run, element)
    if (element?.outcome === undefined || winner === undefined) return
    const loser = element.updates.findLast(({ kind }) => kind !== winner.kind)
    if (loser === undefined || (winner.kind === 'add') === (element.outcome === 'present')) return
    yield cite(
      [loser.operation, winner.operation],
      `For ${formatValue(element.value)}, ${loser.node}'s "${loser.kind}" at ${formatTime(loser.arrival.at)} lost to ${winner.node}'s "${winner.kind}" at ${formatTime(winner.arrival.at)}. For every element, the update with the latest local clock time won.`,
    )
  },
  isRefutedBy: (run) =>
    getElements(run).some((element) => {
      const winner = findLastWriter(run, element)
      const holderCount = run.index.replicaState.get(valueKey(element.value))?.holders.size ?? 0
      return winner !== undefined && holderCount !== (winner.kind === 'add' ? run.index.liveNodes.size : 0)
    }),
}

/** Undefined if an add and a remove tie. */
function findLastWriter({ trace }: Run, { updates }: ElementVerdict): SetUpdate | undefined {
  const getTimestamp = ({ node, arrival }: SetUpdate) => arrival.at + (trace.plan.skew?.[node] ?? 0)
  const latest = Math.max(...updates.map(getTimestamp))
  const [winner, ...ties] = updates.filter((update) => getTimestamp(update) === latest)
  return ties.every(({ kind }) => kind === winner?.kind) ? winner : undefined
}
