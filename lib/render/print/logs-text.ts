import { formatNumber } from '../../common/format.ts'
import { sanitizeLog } from '../../common/sanitize.ts'
import { runIdForPlan } from '../../report/run-id.ts'
import { defaultCaps } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { padEnd, wrap } from '../format/text.ts'
import { renderTimeCell, timeWidth } from '../pictures/logs-pane.ts'
import { formatLogLocation } from '../viewer/logs.ts'

/** The output of `--logs`. Lines aren't wrapped, so that they can be searched with grep. */
export function renderLogs(task: string, trace: Trace, style: RenderOptions): string[] {
  const id = runIdForPlan(task, trace.plan)
  const logs = trace.events.filter((event) => event.kind === 'log')
  if (logs.length === 0) return wrap(`Your program logged nothing in the run ${id}.`, style.width)
  const nodeWidth = Math.max(...logs.map(({ node }) => node.length)) + 2
  const longest = Math.max(...logs.map((log) => formatLogLocation(log).length))
  const locationWidth = longest === 0 ? 0 : longest + 2
  const indent = ' '.repeat(timeWidth + nodeWidth + locationWidth)
  const lines = logs.flatMap((log) => {
    const prefix =
      renderTimeCell(log.at, '', style) +
      style.paint('accent', log.node.padEnd(nodeWidth)) +
      style.paint('quiet', padEnd(formatLogLocation(log), locationWidth))
    return sanitizeLog(log.text)
      .split('\n')
      .map((line, index) => (index === 0 ? prefix : indent) + line)
  })
  const limit = trace.plan.caps?.logLines ?? defaultCaps.logLines
  const exception = logs.length > limit ? ', and those of a handler that never returns' : ''
  if (logs.length >= limit) lines.push(`A run keeps only its first ${formatNumber(limit)} logs${exception}.`)
  return [style.paint('title', `Logs of the run ${id}`), ...lines]
}
