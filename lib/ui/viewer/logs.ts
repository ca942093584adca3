import type { Trace } from '../../simulator/trace/trace.ts'
import type { RenderOptions } from '../text/render-options.ts'
import { renderTimeCell, timeWidth } from '../text/space-time/row.ts'
import { sanitize } from '../text/text.ts'
import { getHighlightStart, type RunViewerState } from './state.ts'

type LogRow = { at: number; node: string; text: string; isContinuation: boolean }

const nodeWidth = 5

export function layoutLogRows({ events }: Trace, width: number): LogRow[] {
  const textWidth = Math.max(1, width - timeWidth - nodeWidth)
  // `hardWrap` is too slow for thousands of lines.
  const wrappedLine = new RegExp(`.{1,${textWidth}}(?: |$)|.{${textWidth}}`, 'gmu')
  return events.flatMap((event) => {
    if (event.kind !== 'log') return []
    const lines = sanitize(event.text).match(wrappedLine) ?? ['']
    return lines.map((text, index) => ({
      at: event.at,
      node: event.node,
      text: text.trimEnd(),
      isContinuation: index > 0,
    }))
  })
}

/** Marks new entries and dims those that are ahead of the clock. */
export function renderLogRow(
  { at, node, text, isContinuation }: LogRow,
  viewer: RunViewerState,
  style: RenderOptions,
): string {
  const { paint, symbols } = style
  const isNew = getHighlightStart(viewer) < at && at <= viewer.at
  const prefix = isContinuation
    ? ' '.repeat(timeWidth + nodeWidth)
    : renderTimeCell(at, isNew ? paint('fresh', symbols.pointer) : '', style) +
      paint(node === viewer.node ? 'title' : 'accent', node.padEnd(nodeWidth))
  return prefix + (at > viewer.at ? paint('quiet', text) : text)
}
