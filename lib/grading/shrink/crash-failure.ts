import { sanitizeLog } from '../../common/sanitize.ts'
import { crashCheckName } from '../../report/crash-check.ts'
import { crashCheckId, listCrashSteps } from '../../rules/checks/crash-steps.ts'
import { type Finding, fail, holds } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Check } from '../../rules/grader/grader.ts'
import { formatLocation } from '../../runtime/program/source-location.ts'
import { findEvidence, findMistake } from '../evaluate/diagnose.ts'
import type { FailedCheck } from '../evaluate/evaluate.ts'
import type { Tally } from '../evaluate/tally.ts'

/** The tally's uncaught error as a failed check, for the shrinker. A hang has none, because it takes seconds to repeat. */
export function findCrashFailure({ fatalRun, grader, witnesses }: Tally): FailedCheck | undefined {
  if (fatalRun?.trace.end.kind !== 'threw') return undefined
  const { mistake } = findMistake(grader.mistakes, [{ run: fatalRun }], witnesses) ?? {}

  function evaluate(run: Run): Finding {
    const { end } = run.trace
    if (end.kind !== 'threw' || end.location === undefined) return holds
    if (mistake && findEvidence(mistake, { run }) === undefined) return holds
    const message = `${formatLocation(end.location)}: ${sanitizeLog(end.error)}`
    // Shrinking renames nodes and values, so it's the same error if only its numbers and quotes differ.
    const reason = `${formatLocation(end.location)} ${end.error.replace(/"[^"]*"|\d+/g, '')}`
    return fail({ reason, message, at: end.at, steps: listCrashSteps(run) })
  }

  const check: Check = {
    id: crashCheckId,
    name: crashCheckName,
    scenarios: [fatalRun.plan.scenario],
    modes: [],
    evaluate,
  }
  const finding = evaluate(fatalRun)
  return finding.kind === 'fails' ? { check, failingRun: { run: fatalRun, finding } } : undefined
}
