import { time } from '../check/words.ts'
import type { Report } from '../grade/report.ts'
import { idOfRun } from '../grade/run-id.ts'
import type { Trace } from '../trace/trace.ts'
import type { Context } from './context.ts'

/** Prints a report, and below it the run that its first failure points at. */
export async function printReport(
  report: Report,
  exhibit: Trace | undefined,
  named: string | undefined,
  { pen, cwd, print }: Context,
): Promise<void> {
  const { reportText } = await import('../view/report/report-text.ts')
  print(...reportText(report, { ...pen, base: cwd, named }))
  await printPicture(report, exhibit, { pen, print })
  const { nextSteps } = await import('../view/report/next-steps.ts')
  print('', ...nextSteps(report))
}

async function printPicture(
  report: Report,
  exhibit: Trace | undefined,
  { pen, print }: Pick<Context, 'pen' | 'print'>,
): Promise<void> {
  const { failedChecks } = await import('../view/report/check-text.ts')
  const [failed] = failedChecks(report)
  if (failed === undefined || exhibit === undefined) return
  const { spaceTime } = await import('../view/space-time/diagram.ts')
  const { readNetwork } = await import('../view/network/network.ts')
  const { landmarksOf, readWhy } = await import('../view/why/steps.ts')
  const { wrap } = await import('../view/text.ts')
  const network = readNetwork(exhibit)
  const why = readWhy(failed, network)
  const landmarks = landmarksOf(why)
  const chart = exhibit.plan.chart && (await import('../view/chart/chart.ts')).chartOf(network, why)
  const node = why.steps.at(-1)?.node ?? ''
  const charted = chart && [
    ...wrap(`At ${time(why.break.at)}, ${chart.summary(why.break.at, node)}`, pen.width),
    ...chart.picture(exhibit.end.at, node, { ...pen, height: picturedMoments }),
  ]
  print(
    '',
    pen.paint('title', theRun(idOfRun(report.task, exhibit.plan))),
    ...(charted ?? spaceTime(exhibit, { ...pen, landmarks, most: picturedMoments })),
  )
}

/** What fits on a screen beside the report. */
const picturedMoments = 14

const theRun = (id: string) => `The run ${id}`
