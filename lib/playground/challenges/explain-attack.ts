import { explainFailure } from '../../analysis/explain/explain.ts'
import type { Explanation } from '../../report/explanation.ts'
import type { CheckResult } from '../../report/report.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { CodeRecording } from '../../runtime/program/code-recording.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Trace } from '../../simulator/trace/trace.ts'

/** More than for a grading, because an attack isn't shrunk: the clock may run for minutes before the move that matters. */
const maxEvents = 20_000

export async function recordAttack(
  sandbox: ProgramRunner,
  bundle: Bundle,
  trace: Trace,
): Promise<CodeRecording> {
  const { recordCode } = await import('../../runtime/sandbox/record-code.ts')
  return recordCode(sandbox, bundle, trace, { auditsWrites: true, maxEvents })
}

/** Explains a goal that an attack met as a failed check, with the program's code. */
export async function explainAttack(
  sandbox: ProgramRunner,
  bundle: Bundle,
  trace: Trace,
  symptom: CheckResult,
): Promise<Explanation> {
  const recorded = await recordAttack(sandbox, bundle, trace)
  return explainFailure(symptom, new Run(trace), {
    recording: recorded.kind === 'recorded' ? recorded : undefined,
  })
}
