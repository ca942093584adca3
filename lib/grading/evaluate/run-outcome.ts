import type { RunOutcome } from '../../report/report.ts'
import { isHeavyTraffic } from '../../rules/checks/network/heavy-traffic.ts'
import { isStorm } from '../../rules/checks/network/storms.ts'
import { isGoLoop } from '../../simulator/trace/event.ts'
import { hasHitLimit, isRequiredFailure, isTrafficRule, type RunEvaluation } from './evaluate.ts'

export function classifyRun({ run, findings }: RunEvaluation): RunOutcome {
  const failures = findings.filter(isRequiredFailure)
  const isOnlyCost = failures.every(
    ({ check, finding }) => isTrafficRule(check) && finding.kind === 'fails' && !finding.skipsLaterChecks,
  )
  if (run.trace.end.kind === 'finished') {
    if (failures.length === 0) return 'holds'
    // A storm is a bug, not a cost.
    return isOnlyCost && !isStorm(run) ? 'over-budget' : 'incorrect'
  }
  if (!hasHitLimit(run)) return 'fatal'
  // The violation came first, and may be why the run hit the limit.
  if (!isOnlyCost) return 'incorrect'
  if (!isHeavyTraffic(run) && !isGoLoop(run.trace.end)) return 'fatal'
  return failures.length === 0 ? 'inconclusive' : 'over-budget'
}
