import { formatFullList, pluralize } from '../../common/format.ts'
import type { ChallengeVerdict } from '../../playground/challenges/judge.ts'
import type { FailedSearch } from '../../playground/challenges/prepare.ts'
import type { BrokenRule } from '../../playground/challenges/rules.ts'
import type { Challenge, MoveKind } from '../../rules/grader/challenge.ts'

function describeMove(move: MoveKind, limit: number): string {
  const count = (noun: string) => `${limit > 1 ? 'up to ' : ''}${pluralize(limit, noun)}`
  const times = limit === 1 ? 'once' : count('time')
  switch (move) {
    case 'crash':
      return `crash ${count('node')}`
    case 'restart':
      return `crash and restart ${count('node')}`
    case 'partition':
      return `partition the network ${times}`
    case 'drop':
      return `drop ${count('message')}`
    case 'skew':
      return `change a clock ${times}`
  }
}

export function describeAllowedFaults({ faults }: Challenge): string {
  const moves = Object.entries(faults).map(([move, limit]) => describeMove(move as MoveKind, limit))
  return moves.length === 0 ? 'You may only send requests.' : `You may ${formatFullList(moves)}.`
}

export function describeBrokenRule(rule: BrokenRule): string {
  switch (rule.kind) {
    case 'too-many':
      return `You may only ${describeMove(rule.move, rule.limit)}.`
    case 'forbidden-fault':
      return "The challenge doesn't allow that kind of fault."
    case 'forbidden-request':
      return "The challenge doesn't offer that request."
    case 'changed-cluster':
      return "The plan's cluster isn't the challenge's."
  }
}

/** What happened, without the lesson. */
export function describeChallengeVerdict(verdict: ChallengeVerdict): string {
  switch (verdict.kind) {
    case 'won':
      return verdict.symptom.message
    case 'survived':
      return verdict.reason
    case 'illegal':
      return describeBrokenRule(verdict.rule)
    case 'stopped':
      return 'The program stopped before the cluster could recover.'
  }
}

export function describeFailedSearch(result: FailedSearch): string {
  switch (result.kind) {
    case 'not-found': {
      const attacks = result.attackCount === 1 ? 'the attack' : `all ${result.attackCount} attacks`
      return `Your program survived ${attacks} that we tried, so this challenge may be impossible on it.`
    }
    case 'stopped':
    case 'inconclusive':
      return "Your program stopped with an error or hit a limit under this challenge's faults, so the search couldn't finish."
    case 'already-broken':
      return 'Your program shows this symptom without any fault. Grade it, or try it in the playground, to see why.'
    case 'needs-strings':
      return 'This challenge uses strings as values, but a Maelstrom node such as yours receives only integers.'
    case 'build-error':
      return "Your program doesn't build. Grade it to see the error."
  }
}

export const describeMoveCount = (moves: number) =>
  moves === 0 ? 'without a fault' : `in ${pluralize(moves, 'move')}`
