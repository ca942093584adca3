import { formatTime } from '../grading/checks/format.ts'
import type { Report } from '../grading/grade/report.ts'
import { runIdForPlan } from '../grading/grade/run-id.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { CliContext } from './context.ts'

/** Prints a report, followed by a diagram of the first failure. */
export async function printReport(
  report: Report,
  trace: Trace | undefined,
  fileArg: string | undefined,
  { style, cwd, print }: CliContext,
): Promise<void> {
  const { renderReport } = await import('../ui/text/report/report-text.ts')
  print(...renderReport(report, { ...style, base: cwd, fileArg }))
  await printDiagram(report, trace, { style, print })
  const { renderNextSteps } = await import('../ui/text/report/next-steps.ts')
  print('', ...renderNextSteps(report))
}

async function printDiagram(
  report: Report,
  trace: Trace | undefined,
  { style, print }: Pick<CliContext, 'style' | 'print'>,
): Promise<void> {
  const { failedChecks } = await import('../ui/text/report/check-text.ts')
  const [failed] = failedChecks(report)
  if (failed === undefined || trace === undefined) return
  const { renderSpaceTime } = await import('../ui/text/space-time/diagram.ts')
  const { buildNetworkView } = await import('../ui/text/network/network.ts')
  const { getDiagramAnchors, buildExplanation } = await import('../ui/text/explanation/steps.ts')
  const { wrap } = await import('../ui/text/text.ts')
  const network = buildNetworkView(trace)
  const explanation = buildExplanation(failed, network)
  const anchors = getDiagramAnchors(explanation)
  const chart =
    trace.plan.chart && (await import('../ui/text/chart/chart.ts')).createRunChart(network, explanation)
  const node = explanation.violation.node ?? ''
  const chartLines = chart && [
    ...wrap(
      `At ${formatTime(explanation.violation.at)}, ${chart.summary(explanation.violation.at, node)}`,
      style.width,
    ),
    ...chart.render(trace.end.at, node, { ...style, height: diagramRows }),
  ]
  print(
    '',
    style.paint('title', `The run ${runIdForPlan(report.task, trace.plan)}`),
    ...(chartLines ?? renderSpaceTime(trace, { ...style, anchors, maxEvents: diagramRows })),
  )
}

/** Small enough for the diagram and the report to fit on one screen. */
const diagramRows = 14
