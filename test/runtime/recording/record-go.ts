import { CallIndex } from '../../../lib/analysis/explain/calls.ts'
import { findMarkedLines } from '../../../lib/analysis/explain/marked-lines.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import type { RecordedCall } from '../../../lib/runtime/program/code-recording.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../support/run.ts'

/** Runs a short plan without reads, and records it. `listMarked` gives the lines that have a `▌` in a call. */
export async function recordGo(sandbox: Sandbox, bundle: Bundle, changes: Partial<Plan>) {
  const { observe: _, ...plan } = createPlan({ until: 300, ...changes })
  const [trace] = (await runBundle(sandbox, bundle, [plan])) as [Trace]
  const recording = await recordCode(sandbox, bundle, trace)
  if (recording.kind !== 'recorded') throw new Error(`The run wasn't recorded: ${recording.reason}`)
  const calls = new CallIndex(new Run(trace), recording)
  return { trace, recording, calls, listMarked: (call: RecordedCall) => [...findMarkedLines(call, calls)] }
}
