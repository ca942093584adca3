import { formatNumber, pluralize } from '../../common/format.ts'
import { type CheckResult, failedChecks, type Report } from '../../report/report.ts'
import type { RunSize } from '../../simulator/trace/plan.ts'
import type { Tone } from '../format/paint.ts'
import type { Symbols } from '../format/symbols.ts'

/** For example, "1 of 7 checks failed". The total excludes stars, and `isShort` omits it if that needs saying. */
export function formatFailureCount({ checks }: Pick<Report, 'checks'>, { isShort = false } = {}): string {
  const total = checks.filter(({ required }) => required).length
  const failed = failedChecks({ checks }).length
  if (isShort && total < checks.length) return `${pluralize(failed, 'check')} failed`
  return `${failed} of ${pluralize(total, total < checks.length ? 'required check' : 'check')} failed`
}

/** What happened to a check, in the words that every view uses. */
export function describeStatus({ status, heldSoFar }: Pick<CheckResult, 'status' | 'heldSoFar'>) {
  return status === 'skipped' ? describeUnfinishedCheck(heldSoFar === true) : status
}

/** A check that has no result when grading ends. One that ran in part held in every run that it judged. */
export const describeUnfinishedCheck = (hasHeld: boolean) => (hasHeld ? 'ran in part' : "didn't run")

export function getCheckBadge(
  { status, required, heldSoFar }: Pick<CheckResult, 'status' | 'required' | 'heldSoFar'>,
  symbols: Symbols,
): { glyph: string; label: string; tone: Tone } {
  switch (status) {
    case 'passed':
      return required
        ? { glyph: symbols.passed, label: 'passed', tone: 'good' }
        : { glyph: symbols.star, label: 'star', tone: 'star' }
    case 'failed':
      return required
        ? { glyph: symbols.failed, label: 'FAILED', tone: 'bad' }
        : { glyph: symbols.noStar, label: 'no star', tone: 'quiet' }
    case 'skipped':
      return { glyph: symbols.skipped, label: describeStatus({ status, heldSoFar }), tone: 'quiet' }
  }
}

export function formatRunName({ scenario, seed }: { scenario: string; seed?: number | undefined }): string {
  return seed === undefined ? scenario : `${scenario}, seed ${seed}`
}

export function describeRun({ scenario, shape, seed, size, shrunkFrom }: CheckResult): string {
  if (scenario === undefined) return ''
  const name = shape === undefined ? scenario : `${scenario} (${shape})`
  const run = formatRunName({ scenario: name, seed })
  const shrinkage = formatShrinkage(shrunkFrom, size)
  const shrunk = shrunkFrom === undefined ? '' : `, shrunk ${shrinkage}`.trimEnd()
  return `Failing run: ${run}${shrunk}.`
}

/** Mentions only the counts that shrank: "from 5 nodes to 2, and from 44 requests to 1". */
export function formatShrinkage(
  before: RunSize | undefined,
  after: RunSize | undefined,
  { isShort = false } = {},
): string {
  if (!before || !after) return ''
  return [
    after.nodes < before.nodes && `from ${pluralize(before.nodes, 'node')} to ${after.nodes}`,
    after.requests < before.requests &&
      `from ${pluralize(before.requests, 'request')} to ${formatNumber(after.requests)}`,
  ]
    .filter(Boolean)
    .slice(0, isShort ? 1 : 2)
    .join(', and ')
}
