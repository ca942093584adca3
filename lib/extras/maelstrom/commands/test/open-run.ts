import type { CliContext } from '../../../../cli/process/context.ts'
import { openTestSandbox } from '../../../../cli/programs/open-sandbox.ts'
import { runTerminalUi } from '../../../../cli/tui-services/run.ts'
import { createScreenServices } from '../../../../cli/tui-services/services.ts'
import type { FailureDetails } from '../../../../report/failure-details.ts'
import type { CheckResult, FatalError, Report } from '../../../../report/report.ts'
import type { Trace } from '../../../../simulator/trace/trace.ts'
import type { TuiServices } from '../../../../tui/kit/store/services.ts'
import { renumberRecording } from '../../workloads/renumber-recording.ts'
import type { TestResults } from '../../workloads/results.ts'

type CompletedTest = {
  /** The run as it happened. `trace` may also have inferred events. */
  rawTrace: Trace
  trace: Trace
  results: TestResults
  reason?: FailureDetails
  exitReason: FatalError | undefined
  /** The program, unless it ran in real time. */
  file: string | undefined
}

/** Opens a Maelstrom test in the run screen. Resolves to the UI's exit code. */
export function openTestRun(test: CompletedTest, context: CliContext): Promise<number> {
  // A rerun repeats the test only with the same environment.
  const shared = createScreenServices(context, undefined, openTestSandbox(context))
  const services: TuiServices = {
    ...shared,
    recordCode: async (_file, trace, limit) =>
      test.file === undefined
        ? { kind: 'unavailable', reason: 'unsupported-language' }
        : renumberRecording(await shared.recordCode(test.file, test.rawTrace, limit), trace),
  }
  return runTerminalUi(services, context, { only: { report: toReport(test), featuredRun: test.trace } })
}

function toReport({ trace, results, reason, exitReason }: CompletedTest): Report {
  const { scenario, seed } = trace.plan
  const isValid = results.valid === true
  const name = exitReason ? 'The run completes' : 'The client history is valid'
  const check: CheckResult = {
    id: 'valid',
    name,
    required: true,
    scenario,
    seed,
    status: isValid ? 'passed' : 'failed',
    ...(reason ?? { message: 'The results are printed when you leave this screen.' }),
  }
  return {
    task: scenario,
    slug: scenario,
    file: '',
    programHash: '',
    stars: 0,
    durationMs: 0,
    mistakes: [],
    ...(exitReason ?? { verdict: isValid ? 'passed' : 'violated', fatalError: '' }),
    checks: exitReason === undefined || reason !== undefined ? [check] : [],
    metrics: { operations: results.ops.invoked, msgsPerOp: results.net.servers.msgsPerOp },
  }
}
