import type { CheckResult } from '../../report/report.ts'
import type { Check } from '../../rules/grader/grader.ts'
import { explainNotApplicable } from '../../rules/grader/integer-grader.ts'
import { buildResult, summarizeCheck, uniqueById } from './evaluate.ts'
import type { Selection } from './select-failure.ts'
import { getCheckTally } from './tally.ts'

type Part = { check: Check; result: CheckResult; isPlanned: boolean }

/** One result for each check. A check with several parts takes the worst result of those that applied. */
export function listCheckResults(selection: Selection, task: string): CheckResult[] {
  const parts = summarizeParts(selection, task)
  const rank = ({ check, result: { status, notApplicable }, isPlanned }: Part) => {
    if (check === selection.failure?.check) return 0
    if (notApplicable || !isPlanned) return notApplicable ? 5 : 4
    return { failed: 1, skipped: 2, passed: 3 }[status]
  }
  return uniqueById(selection.tally.grader.checks).map(({ id }) => {
    const [worst] = parts.filter(({ check }) => check.id === id).sort((a, b) => rank(a) - rank(b))
    return (worst as Part).result
  })
}

function summarizeParts({ tally, failure }: Selection, task: string): Part[] {
  const { grader } = tally
  const parts = grader.checks.map((check): Part => {
    const counts = getCheckTally(tally, check)
    const failingRuns = check === failure?.check ? [failure.failingRun] : counts.failingRuns
    const result = summarizeCheck(check, task, { ...counts, failingRuns }, failure !== undefined)
    return { check, result, isPlanned: counts.planned > 0 }
  })
  // Stars require a pass, or a program that does nothing would win most of them.
  // Checks without planned runs, as in a replay, don't count against it.
  const hasPassed = parts.every(
    ({ result, isPlanned }) => !result.required || result.status === 'passed' || !isPlanned,
  )
  return parts.map((part) => {
    const { check, isPlanned } = part
    if (check.isStar && !hasPassed)
      return { ...part, result: buildResult(check, 'skipped', 'Checked once all required checks pass.') }
    const skipReason = explainNotApplicable(grader, check)
    // A replay of another scenario must still read as a partial result.
    if (skipReason === undefined || !isPlanned || check === failure?.check) return part
    return { ...part, result: { ...buildResult(check, 'skipped', skipReason), notApplicable: true } }
  })
}
