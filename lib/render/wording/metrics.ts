import { formatBytes, formatPercent } from '../../common/format.ts'
import type { Report } from '../../report/report.ts'
import type { DebriefTable } from '../../rules/grader/lesson.ts'
import { formatDuration, formatMetric, sanitize } from '../format/text.ts'

export function listMetrics({ metrics }: Report): { name: string; text: string }[] {
  // Single-node tasks have no network metrics to show.
  if (Object.entries(metrics).every(([name, value]) => name === 'operations' || value === 0)) return []
  return Object.entries(metrics).map(([name, value]) => formatMetricRow(name, value))
}

/** Turns a key such as "medianPropagationMs" into the label "median propagation" and a formatted duration. */
function formatMetricRow(name: string, value: number): { name: string; text: string } {
  const words = name.replace(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase()
  if (!words.endsWith(' ms')) return { name: words, text: formatMetric(value) }
  return { name: words.slice(0, -3), text: formatDuration(value) }
}

/** A column whose cells are all strings is aligned left. */
export function formatDebriefTable({ columns, rows }: DebriefTable) {
  const formatters = { ms: formatDuration, bytes: formatBytes, fraction: formatPercent, count: formatMetric }
  return {
    head: columns.map(({ heading }) => heading),
    rows: rows.map((row) =>
      row.map((cell, column) =>
        typeof cell === 'number'
          ? formatters[columns[column]?.unit ?? 'count'](cell)
          : sanitize(cell ?? 'never'),
      ),
    ),
    align: columns.map((_, column) =>
      rows.every((row) => typeof row[column] === 'string') ? 'left' : 'right',
    ),
  } as const
}
