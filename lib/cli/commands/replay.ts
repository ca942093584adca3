import { isPassed } from '../../grading/submission/grade-submission.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { buildPropagation } from '../../ui/text/propagation/build.ts'
import { lastChangeTime } from '../../ui/text/propagation/propagation.ts'
import { renderPropagation } from '../../ui/text/propagation/render.ts'
import { renderReport } from '../../ui/text/report/report-text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { resolveRun } from '../resolve-run.ts'

export async function run(invocation: Invocation): Promise<number> {
  const { options, context } = invocation
  const { report, featuredRun } = await (await resolveRun(invocation)).rerun()
  if (featuredRun !== undefined) context.print(...renderFinalState(featuredRun, context), '')
  context.print(...renderReport(report, { ...context.style, base: context.cwd, fileArg: options.file }))
  return isPassed(report) ? 0 : 1
}

function renderFinalState(trace: Trace, { style }: CliContext): string[] {
  const propagation = buildPropagation(trace)
  const height = propagation.nodes.length + reservedLines
  return renderPropagation(propagation, lastChangeTime(propagation), { ...style, height })
}

/** Lines for the table's title, header, legend and overflow note. */
const reservedLines = 4
