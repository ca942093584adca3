import type { Report } from '../../report/report.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { CliContext } from '../process/context.ts'

/** Prints a report. With `logs`, the run's logs come first. */
export async function printReport(
  report: Report,
  trace: Trace | undefined,
  { file: fileArg, verbose, logs }: { file?: string; verbose?: true; logs?: true },
  { style, cwd, print }: CliContext,
): Promise<void> {
  const { renderReport } = await import('../../render/print/report-text.ts')
  const { renderBriefReport, renderNextStep } = await import('../../render/print/brief-report.ts')
  if (logs && trace)
    print(...(await import('../../render/print/logs-text.ts')).renderLogs(report.task, trace, style), '')
  const render = verbose ? renderReport : renderBriefReport
  print(...render(report, { ...style, base: cwd, fileArg }))
  if (!verbose) return
  print('', ...renderNextStep(report, style))
}
