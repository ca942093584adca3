import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import { type FailingRun, getRunSize, hasFailed } from '../evaluate/evaluate.ts'
import { runAndConfirm } from '../evaluate/run-and-confirm.ts'
import type { ShrinkOptions } from './options.ts'

/**
 * Bisects the quantity that a limit run pushes, to the least amount at which the check still fails. Returns undefined if
 * it isn't a limit run. If the least amount of all fails too, the limit isn't to blame, and the result has no `limit`.
 */
export async function shrinkToThreshold(options: ShrinkOptions): Promise<FailingRun | undefined> {
  const { grader, check, failingRun, onShrink, shrinkSignal } = options
  const { scenario: name, seed, limit } = failingRun.run.plan
  const withAmount = grader.scenarios.find((scenario) => scenario.name === name)?.limit?.withAmount
  if (limit === undefined || withAmount === undefined) return undefined
  const shrunkFrom = getRunSize(failingRun.run)
  const shrunkFor = { check: check.id, reason: failingRun.finding.reason }
  let best = failingRun
  let low = 0
  let high = limit.amount
  onShrink(best)
  while (high - low > 1 && !shrinkSignal?.aborted) {
    const amount = low === 0 ? 1 : Math.floor((low + high) / 2)
    const { limit: reached, ...plan } = buildSeededPlan({ name, plan: withAmount(amount) }, seed)
    const candidate = { ...plan, ...(amount > 1 && reached && { limit: reached }), shrunkFrom, shrunkFor }
    const evaluation = await runAndConfirm(options, candidate)
    if (evaluation === undefined) break
    const finding = evaluation.findings.find((other) => other.check === check)?.finding
    if (finding?.kind === 'fails') {
      best = { ...best, run: evaluation.run, finding }
      high = amount
    } else if (hasFailed(evaluation)) break
    else {
      best = { ...best, passesWith: amount }
      low = amount
    }
    onShrink(best)
  }
  return best
}
