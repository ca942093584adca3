import type { Diagnosis } from '../../report/report.ts'
import type { Evidence } from '../../rules/checks/evidence.ts'
import type { Violation } from '../../rules/checks/finding.ts'
import { findMissingService } from '../../rules/checks/network/missing-services.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Check } from '../../rules/grader/grader.ts'
import type { Mistake } from '../../rules/mistakes/mistake.ts'
import { noDedup } from '../../rules/mistakes/no-dedup.ts'
import { getRunSize, tryOr } from './evaluate.ts'
import { createRelevanceTest } from './failure-history.ts'

/** A failed check in a run or, without a finding, the run's abnormal end. */
export type RunFailure = { run: Run; finding?: Violation | undefined }

/**
 * Returns the first mistake, in the grader's order, that has evidence about one of the failures, and the first such
 * failure. Any of `runs` can refute a mistake.
 */
export function findMistake<Failure extends RunFailure>(
  mistakes: Mistake[],
  failures: Failure[],
  runs: { failed: Run[]; passed: Run[] },
): { mistake: Mistake; failure: Failure } | undefined {
  for (const mistake of mistakes) {
    const failure = failures.find((candidate) => findEvidence(mistake, candidate) !== undefined)
    const refutes = (hasFailed: boolean) => (run: Run) =>
      tryOr(true, () => mistake.isRefutedBy?.(run, hasFailed))
    if (failure !== undefined && !runs.failed.some(refutes(true)) && !runs.passed.some(refutes(false)))
      return { mistake, failure }
  }
  return undefined
}

const relevanceTests = new WeakMap<RunFailure, (evidence: Evidence) => boolean>()

/** The detector's first observation that is about this failure. Every diagnosis goes through this function. */
export function findEvidence(mistake: Mistake, failure: RunFailure): Evidence | undefined {
  const { run } = failure
  // Detectors need to know what the nodes stored.
  if (run.plan.unobserved) return undefined
  // A storm's steps show only its first lap, but the evidence for its cause may be anywhere in the run.
  const isStoppedStorm = failure.finding?.reason === 'message-storm' && run.trace.end.kind === 'capped'
  const finding = isStoppedStorm ? undefined : failure.finding
  // A run that crashed or hung stops mid-handler, so a missing event in it proves nothing.
  const { kind } = run.trace.end
  if (finding === undefined && kind !== 'capped' && mistake.explainsCrashes !== true) return undefined
  // A node that waits for a service that never answers has the symptoms of many bugs.
  if (findMissingService(run) !== undefined) return undefined
  // So does a real process that a storm has swamped.
  if (run.trace.messageLoop?.length && mistake.slug !== noDedup.slug) return undefined
  if (mistake.reasons?.includes(finding?.reason ?? kind) === false) return undefined
  return tryOr(undefined, () => {
    const isRelevant = relevanceTests.getOrInsertComputed(failure, () => createRelevanceTest(run, finding))
    for (const evidence of mistake.evidence(run, finding))
      if (isRelevant(evidence))
        // A shrunk run can refute a mistake that the original runs didn't.
        return mistake.isRefutedBy?.(run, true) ? undefined : evidence
    return undefined
  })
}

/** `check` is undefined for an abnormal end. Returns undefined if the failure has no evidence for the mistake. */
export function buildDiagnosis(mistake: Mistake, failure: RunFailure, check?: Check): Diagnosis | undefined {
  const evidence = findEvidence(mistake, failure)
  if (evidence === undefined) return undefined
  const { slug, title, cause, fix } = mistake
  const { scenario, seed } = failure.run.trace.plan
  return {
    slug,
    title,
    evidence: evidence.text,
    eventIds: [...new Set(evidence.events.map(({ id }) => id))].sort((a, b) => a - b),
    cause,
    fix,
    ...(check && { check: check.id }),
    scenario,
    seed,
    size: getRunSize(failure.run),
  }
}
