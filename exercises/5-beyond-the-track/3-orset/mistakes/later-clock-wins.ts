import { formatTime, formatValue, type Mistake } from '#checks'
import { fateOf, holdersOf, type Update, updatesByKey } from '../checks/updates.ts'

export const laterClockWins: Mistake = {
  slug: 'later-clock-wins',
  title: 'The later clock decides',
  cause:
    'Of an addition and a removal the one with the later time counts. The clocks of nodes differ, so what came last may have the earlier time, and is dropped.',
  fix: 'Let a removal name the additions that it takes away. Then no clock is needed to tell what it had seen.',
  supersedes: ['removed-for-good', 'removes-by-name', 'buries-one-tag', 'forgets-removals', 'same-tag-again'],
  /** Every element ended as the latest clock says, and some as they should not have. */
  evidence(run) {
    const { skew = {} } = run.trace.plan
    const clock = ({ node, at }: Update) => at + (skew[node] ?? 0)
    let proof: { last: Update; latest: Update } | undefined
    for (const [key, updates] of updatesByKey(run)) {
      const latest = updates.reduce((one, other) => (clock(other) > clock(one) ? other : one))
      const isThere = holdersOf(run, key).size > 0
      if (isThere !== (latest.kind === 'add')) return undefined
      const fate = fateOf(run, updates)
      const last = updates.findLast(({ kind }) => kind !== latest.kind)
      if (fate !== undefined && isThere !== (fate === 'there') && last !== undefined)
        proof ??= { last, latest }
    }
    if (proof === undefined) return undefined
    const { last, latest } = proof
    return `${formatValue(last.value)}: ${last.node} took "${last.kind}" at ${formatTime(last.at)}, and ${latest.node}, whose clock is ${formatTime(clock(latest) - latest.at - (clock(last) - last.at))} ahead of that, "${latest.kind}" at ${formatTime(latest.at)}. The latter won. So every element of the run ended as the latest clock said.`
  },
}
