import { formatExactTime } from '../../../common/format.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { justify, measureWidth, pluralize, truncate } from '../../format/text.ts'
import type { CodeHistoryRow } from '../../models/code/history.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { describeEdit, describeSends, describeTrigger } from './code-wording.ts'

/** One line for each row. The rows of the step on display get the pointer. */
export function renderCodeHistory(
  rows: CodeHistoryRow[],
  shown: CodeStep | undefined,
  viewer: RunViewerState,
  style: RenderOptions,
): string[] {
  const { paint, symbols, width } = style
  return rows.map((row) => {
    const { line, text } = describeRow(row, viewer, style)
    const isShown = row.step === shown
    const pointer = (isShown && symbols.pointer) || ' '
    const place = `${formatExactTime(row.step.at).padStart(8)}  ${(line ? `line ${line}` : '').padEnd(8)}`
    const left = isShown ? paint('strong', `${pointer}${place} ${text}`) : ` ${paint('quiet', place)} ${text}`
    const trigger = describeTrigger(viewer.network, row.step)
    if (row.kind === 'idle' || measureWidth(left + trigger) + 2 > width)
      return truncate(left, width, symbols.ellipsis)
    return justify(left, paint('quiet', trigger), width, symbols.ellipsis)
  })
}

function describeRow(row: CodeHistoryRow, viewer: RunViewerState, { symbols }: RenderOptions) {
  switch (row.kind) {
    case 'edit':
      return { line: row.line?.line, text: describeEdit(row.edit, viewer, symbols) }
    case 'sends': {
      const [line, ...others] = new Set(row.sends.map((send) => send.line?.line))
      const text = describeSends(row.sends, viewer, { summarize: ({ type }) => type }).join('; ')
      return {
        line: others.length === 0 ? line : undefined,
        text: row.count > 1 ? `${text} (1 of ${row.count} events)` : text,
      }
    }
    case 'idle':
      return { text: `then ${pluralize(row.count, 'timer event')} sent nothing` }
  }
}
