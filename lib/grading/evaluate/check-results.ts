import type { CheckResult } from '../../report/report.ts'
import type { Check } from '../../rules/grader/grader.ts'
import { explainNotApplicable } from '../../rules/grader/integer-grader.ts'
import { buildResult, summarizeCheck, uniqueById } from './evaluate.ts'
import type { Selection } from './select-failure.ts'
import { getCheckTally } from './tally.ts'

type Part = { check: Check; result: CheckResult; isPlanned: boolean }

/** How a part can turn out. A check reports the one that comes first. */
const ranks = [
  'leading',
  'failed',
  'skipped',
  'passed',
  'nothing-to-judge',
  'unplanned',
  'not-applicable',
] as const

/** One result for each check. A check with several parts takes the worst result of those that applied. */
export function listCheckResults(selection: Selection, task: string): CheckResult[] {
  const parts = summarizeParts(selection, task)
  const hasPassed = parts.every(allowsPass)
  const classify = ({ check, result: { status, notApplicable, nothingToJudge }, isPlanned }: Part) => {
    if (check === selection.failure?.check) return 'leading'
    if (notApplicable) return 'not-applicable'
    if (!isPlanned) return 'unplanned'
    // A correct design may give one part nothing to judge. In a failing program, the code for that part may be missing.
    if (nothingToJudge && hasPassed) return 'nothing-to-judge'
    return status
  }
  const rank = (part: Part) => ranks.indexOf(classify(part))
  return uniqueById(selection.tally.grader.checks).map(({ id }) => {
    const ranked = parts.filter(({ check }) => check.id === id).sort((a, b) => rank(a) - rank(b))
    const worst = (ranked[0] as Part).result
    const hasHeld = ranked.some(({ result }) => result.status === 'passed' || result.heldSoFar)
    return worst.status === 'skipped' && hasHeld ? { ...worst, heldSoFar: true } : worst
  })
}

/** A check doesn't count against a program if it had nothing to judge, or no planned runs, as in a replay. */
function allowsPass({
  result: { required, status, nothingToJudge, notApplicable },
  isPlanned,
}: Part): boolean {
  return !required || status === 'passed' || nothingToJudge || notApplicable || !isPlanned
}

function summarizeParts({ tally, failure }: Selection, task: string): Part[] {
  const { grader } = tally
  const parts = grader.checks.map((check): Part => {
    const counts = getCheckTally(tally, check)
    const failingRuns = check === failure?.check ? [failure.failingRun] : counts.failingRuns
    const result = summarizeCheck(check, task, { ...counts, failingRuns })
    return {
      check,
      result: check === failure?.check ? { ...result, isLeading: true } : result,
      isPlanned: counts.planned > 0,
    }
  })
  // Stars require a pass, or a program that does nothing would win most of them.
  const hasPassed = parts.every(allowsPass)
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
