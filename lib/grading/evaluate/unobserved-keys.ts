import type { Finding } from '../../rules/checks/finding.ts'
import { Run } from '../../rules/checks/run.ts'
import { getStoreHistory } from '../../rules/checks/store/history.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { evaluateRun, isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import { superviseHeavyRuns } from './heavy-runs.ts'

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
  { grader, sandbox }: { grader: Grader; sandbox: ProgramRunner },
  program: Bundle,
  evaluation: RunEvaluation,
): Promise<RunEvaluation> {
  const { plan, end } = evaluation.run.trace
  const keys = listUnobservedKeys(evaluation)
  if (keys.length === 0 || end.kind !== 'finished' || !plan.observe || !('keys' in plan.observe))
    return evaluation
  const observe = { ...plan.observe, keys: [...keys, ...plan.observe.keys] }
  const [trace] = await runBundle(sandbox, program, [{ ...plan, observe }], superviseHeavyRuns(grader))
  if (trace?.end.kind !== 'finished') return evaluation
  const repeated = evaluateRun(grader, new Run(trace))
  return repeated.findings.some(isRequiredFailure) ? repeated : evaluation
}
