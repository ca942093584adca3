import type { Trace } from '../../simulator/trace/trace.ts'
import { buildPropagation } from '../../ui/text/propagation/build.ts'
import { lastChangeTime } from '../../ui/text/propagation/propagation.ts'
import { renderPropagation } from '../../ui/text/propagation/render.ts'
import { renderReport } from '../../ui/text/report/report-text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { isPassed } from '../grading.ts'
import { resolveRun } from '../resolve-run.ts'

export async function run(call: Invocation): Promise<number> {
  const { options, context } = call
  const { report, featuredRun } = await (await resolveRun(call)).rerun()
  if (featuredRun !== undefined) context.print(...tableOf(featuredRun, context), '')
  context.print(...renderReport(report, { ...context.style, base: context.cwd, fileArg: options.file }))
  return isPassed(report) ? 0 : 1
}

/** Who knew what, and since when, at the end of the run. */
function tableOf(exhibit: Trace, { style }: CliContext): string[] {
  const propagation = buildPropagation(exhibit)
  const height = propagation.nodes.length + furniture
  return renderPropagation(propagation, lastChangeTime(propagation), { ...style, height })
}

/** The lines of a table that are no rows: its title, its heading, what its signs mean and what it leaves out. */
const furniture = 4
