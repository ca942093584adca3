import { formatTime } from '../grading/checks/format.ts'
import type { Report } from '../grading/grade/report.ts'
import { runIdForPlan } from '../grading/grade/run-id.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { CliContext } from './context.ts'

/** Prints a report, and below it the run that its first failure points at. */
export async function printReport(
  report: Report,
  exhibit: Trace | undefined,
  named: string | undefined,
  { style, cwd, print }: CliContext,
): Promise<void> {
  const { renderReport } = await import('../ui/text/report/report-text.ts')
  print(...renderReport(report, { ...style, base: cwd, fileArg: named }))
  await printPicture(report, exhibit, { style, print })
  const { renderNextSteps } = await import('../ui/text/report/next-steps.ts')
  print('', ...renderNextSteps(report))
}

async function printPicture(
  report: Report,
  exhibit: Trace | undefined,
  { style, print }: Pick<CliContext, 'style' | 'print'>,
): Promise<void> {
  const { failedChecks } = await import('../ui/text/report/check-text.ts')
  const [failed] = failedChecks(report)
  if (failed === undefined || exhibit === undefined) return
  const { renderSpaceTime } = await import('../ui/text/space-time/diagram.ts')
  const { buildNetworkView } = await import('../ui/text/network/network.ts')
  const { getDiagramAnchors, buildExplanation } = await import('../ui/text/explanation/steps.ts')
  const { wrap } = await import('../ui/text/text.ts')
  const network = buildNetworkView(exhibit)
  const why = buildExplanation(failed, network)
  const landmarks = getDiagramAnchors(why)
  const chart = exhibit.plan.chart && (await import('../ui/text/chart/chart.ts')).createRunChart(network, why)
  const node = why.violation.node ?? ''
  const charted = chart && [
    ...wrap(`At ${formatTime(why.violation.at)}, ${chart.summary(why.violation.at, node)}`, style.width),
    ...chart.render(exhibit.end.at, node, { ...style, height: picturedMoments }),
  ]
  print(
    '',
    style.paint('title', theRun(runIdForPlan(report.task, exhibit.plan))),
    ...(charted ?? renderSpaceTime(exhibit, { ...style, anchors: landmarks, maxEvents: picturedMoments })),
  )
}

/** What fits on a screen beside the report. */
const picturedMoments = 14

const theRun = (id: string) => `The run ${id}`
