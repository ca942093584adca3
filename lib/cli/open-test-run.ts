import { loadTrack } from '../course/track/load.ts'
import { findPackageRoot } from '../course/track/root.ts'
import type { ExitReason } from '../grading/grade/exit-reason.ts'
import type { CheckResult, Report } from '../grading/grade/report.ts'
import type { TestResults } from '../grading/workloads/results.ts'
import type { TestFailureReason } from '../grading/workloads/workload-result.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import { runApp } from '../ui/terminal/app.ts'
import type { TuiServices } from '../ui/terminal/services.ts'
import type { CliContext } from './context.ts'
import { createServices } from './services.ts'

type CompletedTest = { trace: Trace; results: TestResults; reason?: TestFailureReason; ending: ExitReason }

/** Shows a test's run in the run screen until it's left. Resolves to the screen's exit code. */
export function openTestRun(tested: CompletedTest, context: CliContext): Promise<number> {
  // A test belongs to no workspace.
  const services: TuiServices = {
    ...createServices(context, loadTrack(findPackageRoot()), { folder: context.cwd }),
    watchRecord: () => () => {},
  }
  const { stdin, stdout, stderr } = process
  context.releaseSignalHandlers()
  return runApp(services, {
    ...{ stdin, stdout, stderr, env: context.env, signals: process, inline: false },
    only: { report: reportOf(tested), featuredRun: tested.trace },
  })
}

function reportOf({ trace, results, reason, ending }: CompletedTest): Report {
  const { scenario, seed } = trace.plan
  const isValid = results.valid === true
  const name = ending ? 'The run comes to its end' : "The clients' history is valid"
  const check: CheckResult = {
    ...{ id: 'valid', name, required: true, scenario, seed },
    status: isValid ? 'passed' : 'failed',
    ...(reason ?? { message: 'The results are printed when you leave this screen.', chain: [] }),
  }
  return {
    ...{ task: scenario, slug: scenario, file: '', programHash: '', stars: 0, durationMs: 0, mistakes: [] },
    ...(ending ?? { verdict: isValid ? 'passed' : 'violated', problem: '' }),
    checks: ending === undefined || reason !== undefined ? [check] : [],
    metrics: { operations: results.ops.invoked, msgsPerOp: results.net.servers.msgsPerOp },
  }
}
