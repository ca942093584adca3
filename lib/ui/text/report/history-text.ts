import { formatStepTime } from '../../../grading/report/failure-details.ts'
import type { VariableHistoryEntry } from '../../../grading/report/variable-history.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { hardWrap, measureWidth, padEnd, padStart, wrap, wrapIndented } from '../../format/text.ts'
import { historyTitle, listHistoryRows } from '../../models/report/history-rows.ts'

/** With less room than this, changes go below their time and trigger instead of beside them. */
const minChangeWidth = 30

type HistoryOptions = RenderOptions & { maxLines?: number; formatTime?: (ms: number) => string }

/** Drops the least relevant changes until the block fits in `maxLines`. Empty if nothing fits. */
export function renderHistory(
  history: VariableHistoryEntry[],
  gradedFile: string,
  options: HistoryOptions,
): string[] {
  if (history.length === 0) return []
  const lines = [
    ...wrap(options.paint('strong', `${historyTitle}:`), options.width),
    ...renderRows(history, gradedFile, options),
  ]
  if (lines.length <= (options.maxLines ?? Infinity)) return lines
  const lastRank = Math.max(...history.flatMap(({ changes }) => changes.map(({ rank }) => rank)))
  const shorter = history
    .map((entry) => ({ ...entry, changes: entry.changes.filter(({ rank }) => rank < lastRank) }))
    .filter(({ changes }) => changes.length > 0)
  return renderHistory(shorter, gradedFile, options)
}

function renderRows(history: VariableHistoryEntry[], gradedFile: string, options: HistoryOptions): string[] {
  const { paint, symbols, width, formatTime = formatStepTime } = options
  const rows = listHistoryRows(history, gradedFile, symbols).map((row) => ({
    ...row,
    time: formatTime(row.at),
  }))
  const measure = (column: 'time' | 'node' | 'trigger') =>
    Math.max(...rows.map((row) => measureWidth(row[column])))
  return rows.flatMap(({ time, node, trigger, changes }) => {
    const label = `${padStart(time, measure('time'))}  ${padEnd(node, measure('node'))}  ${paint('quiet', padEnd(trigger, measure('trigger')))}  `
    const indent = measureWidth(label)
    if (width - indent < minChangeWidth)
      return [label.trimEnd(), ...changes.map((change) => `  ${change}`)].flatMap((line) =>
        hardWrap(line, width),
      )
    return changes.flatMap((change, index) =>
      wrapIndented(index === 0 ? label : ' '.repeat(indent), change, width),
    )
  })
}
