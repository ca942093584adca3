import { zip } from 'es-toolkit/array'
import { formatBytes, formatNumber, formatTime } from '../../common/format.ts'
import type { Growth } from '../../report/growth.ts'
import { paintPlain } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderTable } from '../format/simple-table.ts'
import { hardWrap, sanitize } from '../format/text.ts'

/** A field's size over time, and a few of its entries. The report's `fatalError` names the field. */
export function renderGrowth(
  { samples, examples }: Growth,
  { width }: Pick<RenderOptions, 'width'>,
): string[] {
  const columns = [['Time', ...samples.map(({ at }) => formatTime(at))]]
  if (samples.some(({ writes }) => writes > 0))
    columns.push(['Client writes', ...samples.map(({ writes }) => formatNumber(writes))])
  const isCollection = samples.some(({ entries }) => entries > 1)
  if (isCollection) columns.push(['Entries', ...samples.map(({ entries }) => formatNumber(entries))])
  columns.push(['Size', ...samples.map(({ bytes }) => formatBytes(bytes))])
  const [head = [], ...rows] = zip(...columns)
  const entries = examples.map(({ text, copies }) =>
    copies > 1 ? `${formatNumber(copies)} copies of ${text}` : text,
  )
  return [
    ...renderTable({ head, rows }, Infinity, paintPlain),
    'At its largest, it included:',
    ...entries.flatMap((entry) => hardWrap(`  ${sanitize(entry)}`, width)),
  ]
}
