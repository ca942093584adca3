import type { Ending } from '../grade/ending.ts'
import type { CheckResult, Report } from '../grade/report.ts'
import type { Trace } from '../trace/trace.ts'
import { loadTrack } from '../track/load.ts'
import { packageRoot } from '../track/root.ts'
import { runApp } from '../tui/app.ts'
import type { Services } from '../tui/services.ts'
import type { Results } from '../workload/results.ts'
import type { Reason } from '../workload/workload-result.ts'
import type { Context } from './context.ts'
import { createServices } from './services.ts'

type Tested = { trace: Trace; results: Results; reason?: Reason; ending: Ending }

/** Shows a test's run in the run screen until it's left. Resolves to the screen's exit code. */
export function openTest(tested: Tested, context: Context): Promise<number> {
  // A test belongs to no workspace.
  const services: Services = {
    ...createServices(context, loadTrack(packageRoot()), { folder: context.cwd }),
    watchRecord: () => () => {},
  }
  const { stdin, stdout, stderr } = process
  context.handOver()
  return runApp(services, {
    ...{ stdin, stdout, stderr, env: context.env, signals: process, inline: false },
    only: { report: reportOf(tested), exhibit: tested.trace },
  })
}

function reportOf({ trace, results, reason, ending }: Tested): Report {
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
