import { formatTime } from '../../common/format.ts'
import type { Report } from '../../grading/report/report.ts'
import { runIdForPlan } from '../../grading/report/run-id.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { CliContext } from '../process/context.ts'

/** Prints a report. With `verbose`, a diagram follows it. */
export async function printReport(
  report: Report,
  trace: Trace | undefined,
  { file: fileArg, verbose, logs }: { file?: string; verbose?: true; logs?: true },
  { style, cwd, print }: CliContext,
): Promise<void> {
  const { renderReport } = await import('../../ui/text/report/report-text.ts')
  const { renderBriefReport, renderNextStep } = await import('../../ui/text/report/brief-report.ts')
  if (logs && trace)
    print(...(await import('../../ui/text/report/logs-text.ts')).renderLogs(report.task, trace, style), '')
  const render = verbose ? renderReport : renderBriefReport
  print(...render(report, { ...style, base: cwd, fileArg }))
  if (!verbose) return
  await printDiagram(report, trace, { style, print })
  print('', ...renderNextStep(report, style))
}

async function printDiagram(
  report: Report,
  trace: Trace | undefined,
  { style, print }: Pick<CliContext, 'style' | 'print'>,
): Promise<void> {
  const { failedChecks } = await import('../../ui/models/report/check-wording.ts')
  const [failed] = failedChecks(report)
  if (trace === undefined || (failed === undefined && report.verdict !== 'passed')) return
  const { renderSpaceTime } = await import('../../ui/text/space-time/folded-diagram.ts')
  const { buildNetworkView } = await import('../../ui/models/cluster/network-view.ts')
  const { getDiagramAnchors, buildExplanation } = await import('../../ui/models/playback/explanation.ts')
  const { renderRunChart } = await import('../../ui/text/chart/task-chart.ts')
  const { wrap } = await import('../../ui/format/text.ts')
  const network = buildNetworkView(trace)
  const explanation = failed && buildExplanation(failed, network)
  const anchors = explanation ? getDiagramAnchors(explanation) : []
  const chart =
    trace.plan.chart &&
    (await import('../../ui/models/chart/create-chart.ts')).createRunChart(network, explanation)
  const { at, node = '' } = explanation?.violation ?? { at: trace.end.at }
  const chartLines = chart && [
    ...wrap(`At ${formatTime(at)}, ${chart.summary(at, node)}`, style.width),
    ...renderRunChart(chart, trace.end.at, node, { ...style, height: diagramRows }),
  ]
  print(
    '',
    style.paint('title', `The run ${runIdForPlan(report.task, trace.plan)}`),
    ...(chartLines ?? renderSpaceTime(trace, { ...style, anchors, maxEvents: diagramRows })),
  )
}

/** Small enough for the diagram and its legend to fit on one screen. */
const diagramRows = 14
