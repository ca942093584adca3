import { isDeepStrictEqual } from 'node:util'
import type { BlameMark } from '../../report/blame.ts'
import { findDifferences } from '../../rules/checks/state-comparison.ts'
import type { ExplainedFailure } from './failure.ts'
import type { PropagatedValue } from './propagation.ts'

/**
 * The entries that a mark is about: those that the node shouldn't have, and then those that it lacks. A mark on an
 * event, such as a missing send, is about none.
 */
export function listMarkedEntries(
  mark: BlameMark,
  failure: ExplainedFailure,
  entries: readonly PropagatedValue[],
): PropagatedValue[] {
  if (mark.kind === 'state') return entries.filter((entry) => entry === failure.value)
  const { comparison } = mark.event
  if (comparison === undefined) return []
  const { subject } = comparison
  const { wrong, lacking } = findDifferences(comparison)
  return [...wrong, ...lacking].flatMap(({ element, value }) =>
    entries.filter(({ record, value: id }) =>
      element ? id === subject : record?.key === subject && isDeepStrictEqual(record.value, value),
    ),
  )
}
