import { sanitizeLog } from '../../common/sanitize.ts'
import { describeLogCut } from '../../report/log-cut.ts'
import { runIdForPlan } from '../../report/run-id.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { padEnd, wrap } from '../format/text.ts'
import { renderTimeCell, timeWidth } from '../pictures/logs-pane.ts'
import { formatLogLocation } from '../viewer/logs.ts'

/** The output of `--logs`. Lines aren't wrapped, so that they can be searched with grep. */
export function renderLogs(task: string, trace: Trace, style: RenderOptions): string[] {
  const id = runIdForPlan(task, trace.plan)
  const logs = trace.events.filter((event) => event.kind === 'log')
  const cut = trace.logCut && describeLogCut(trace.logCut)
  if (logs.length === 0) return wrap(cut ?? `Your program logged nothing in the run ${id}.`, style.width)
  const nodeWidth = Math.max(...new Set(logs.map(({ node }) => node.length))) + 2
  const longest = Math.max(...new Set(logs.map((log) => formatLogLocation(log).length)))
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
  return [style.paint('title', `Logs of the run ${id}`), ...lines, ...(cut ? wrap(cut, style.width) : [])]
}
