import { describe, expect, it } from 'vitest'
import { listHintsFor, pickNextHint } from '../../../lib/course/track/next-hint.ts'
import { createHints } from '../../support/hints.ts'

const hints = createHints(
  { checks: [] },
  { checks: ['reads', 'silence'] },
  { checks: ['reads'], step: 'approach' },
  { checks: ['reads'], step: 'code' },
  { checks: ['edges'] },
)

/** The levels that a learner gets by asking five times. */
function pickLevels(...failedIds: string[]): number[] {
  const failed = failedIds.map((id) => ({ id }))
  const seen: string[] = []
  for (const _ of hints) seen.push(pickNextHint(hints, seen, failed)?.id ?? '')
  return seen.map(Number)
}

describe('pickNextHint', () => {
  it('goes in order if no check failed, with code last', () => {
    expect(pickLevels()).toEqual([1, 2, 3, 5, 4])
  })

  it('prefers hints about failed checks, in check order, with code last', () => {
    expect(pickLevels('edges', 'reads')).toEqual([5, 2, 3, 4, 4])
    expect(pickLevels('reads', 'edges')).toEqual([2, 3, 5, 4, 4])
  })

  it('goes on to other checks, and then repeats the last relevant hint instead of saying how to begin', () => {
    expect(pickLevels('reads')).toEqual([2, 3, 4, 5, 4])
    expect(pickLevels('edges')).toEqual([5, 2, 3, 4, 5])
  })
})

it.each([
  ['protocol', 'no-reply', true],
  ['protocol', 'message-storm', false],
  ['quiescence', 'message-storm', true],
])('whether the hints for %s apply to a %s is %s', (id, reason, applies) => {
  expect(listHintsFor(createHints({ checks: [id] }), { id, reason }).length > 0).toBe(applies)
})

it("prefers the hints that name the likely cause to the check's own", () => {
  const tagged = createHints({ checks: ['digests'] }, { checks: ['stale-digest'] })
  const listLevels = (cause: string) =>
    listHintsFor(tagged, { id: 'digests', cause }).map(({ level }) => level)
  expect([listLevels('stale-digest'), listLevels('count-as-digest')]).toEqual([[2], [1]])
})
