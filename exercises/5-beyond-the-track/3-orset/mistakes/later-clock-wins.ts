import { formatTime, formatValue, type Mistake } from '#checks'
import { getExpectedState, getFinalHolders, groupUpdatesByKey, type Update } from '../checks/updates.ts'

export const laterClockWins: Mistake = {
  slug: 'later-clock-wins',
  title: 'Timestamps resolve conflicts',
  cause:
    'The node relies on timestamps to order adds and removes. With clock skew, a later update can have a lower timestamp and be lost.',
  fix: 'When removing an element, record which of its tags the node has seen. Resolve conflicts with those tags instead of timestamps.',
  supersedes: ['removed-for-good', 'removes-by-name', 'buries-one-tag', 'forgets-removals', 'same-tag-again'],
  evidence(run) {
    const { skew = {} } = run.trace.plan
    const timestampOf = ({ node, at }: Update) => at + (skew[node] ?? 0)
    let example: { loser: Update; winner: Update } | undefined
    for (const [key, updates] of groupUpdatesByKey(run)) {
      const winner = updates.reduce((a, b) => (timestampOf(b) > timestampOf(a) ? b : a))
      const isPresent = getFinalHolders(run, key).size > 0
      if (isPresent !== (winner.kind === 'add')) return undefined
      const expected = getExpectedState(run, updates)
      const loser = updates.findLast(({ kind }) => kind !== winner.kind)
      if (expected !== undefined && isPresent !== (expected === 'present') && loser !== undefined)
        example ??= { loser, winner }
    }
    if (example === undefined) return undefined
    const { loser, winner } = example
    return `For ${formatValue(loser.value)}, ${loser.node}'s "${loser.kind}" at ${formatTime(loser.at)} lost to ${winner.node}'s "${winner.kind}" at ${formatTime(winner.at)}. ${winner.node}'s clock is ${formatTime(timestampOf(winner) - winner.at - (timestampOf(loser) - loser.at))} ahead. The highest timestamp won for every element.`
  },
}
