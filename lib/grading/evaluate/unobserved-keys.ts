import type { Finding } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import { getStoreHistory } from '../../rules/checks/store/history.ts'
import { isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import { type ProgramUnderTest, runAndCheck } from './run-and-check.ts'

/** The store key that a failure is about, if the run has no history of it. */
export function findUnobservedKey(run: Run, finding: Finding): string | undefined {
  if (finding.kind !== 'fails' || finding.key === undefined) return undefined
  return getStoreHistory(run).observedKeys.includes(finding.key) ? undefined : finding.key
}

export function listUnobservedKeys({ run, findings }: RunEvaluation): string[] {
  const keys = findings
    .filter(isRequiredFailure)
    .flatMap(({ finding }) => findUnobservedKey(run, finding) ?? [])
  return [...new Set(keys)]
}

/**
 * A client's read can prove a key wrong, but the explanation and the table need the key's history. This repeats the run
 * with that key observed. If the extra reads make the failure go away, as in an LRU cache, the first run stands.
 */
export async function observeFailingKeys(
  subject: ProgramUnderTest,
  evaluation: RunEvaluation,
): Promise<RunEvaluation> {
  const { plan, end } = evaluation.run.trace
  const keys = listUnobservedKeys(evaluation)
  if (keys.length === 0 || end.kind !== 'finished' || !plan.observe || !('keys' in plan.observe))
    return evaluation
  const observe = { ...plan.observe, keys: [...keys, ...plan.observe.keys] }
  const repeated = await runAndCheck(subject, { ...plan, observe })
  if (repeated.run.trace.end.kind !== 'finished') return evaluation
  return repeated.findings.some(isRequiredFailure) ? repeated : evaluation
}
