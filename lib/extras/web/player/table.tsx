import type { FrameCell, FrameLine } from '../../../analysis/table/frame.ts'
import { describeCell, getGlyph, listLegendEntries } from '../../../render/format/cells.ts'
import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { Panel, Scroller } from './panel.tsx'
import { type PageTable, unpackFrame } from './run-data.ts'
import { getCellClass, Legend } from './states.tsx'

type TableProps = { table: PageTable; at: number; node: string | undefined }

export function PropagationTable({ table, at, node }: TableProps) {
  const frame = unpackFrame(table, at)
  if (frame === undefined) return null
  const { headline, marks, corner, columns, rows, isCompact, omittedRows, omittedColumns } = frame
  const [failure, ...blame] = table.failure
  const hiddenColumns = omittedColumns[0] + omittedColumns[1]
  const getClass = ({ label, isSelected }: FrameLine) =>
    isSelected || label === node ? 'followed' : undefined
  return (
    <Panel
      name={columns.length > 4 ? 'propagation wide' : 'propagation'}
      title="Propagation table"
      note={table.note}
      caption={failure ?? (marks.length > 0 ? `${unicodeSymbols.failed} ${headline}` : headline)}
    >
      {blame.map((line) => (
        <p key={line} className="caption">
          {line}
        </p>
      ))}
      <Scroller label="Propagation table">
        <table className={isCompact ? 'compact' : undefined}>
          <thead>
            <tr>
              <th scope="col">{corner}</th>
              {columns.map((column, index) =>
                column.label === '' ? (
                  <td key={index} />
                ) : (
                  <th key={index} scope="col" className={getClass(column)} data-divider={column.divider}>
                    {column.label}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <tr key={index} data-divider={row.divider}>
                <th scope="row" className={getClass(row)}>
                  {row.label}
                </th>
                {columns.map(({ divider }, column) => (
                  <Cell key={column} cell={row.cells[column] ?? {}} divider={divider} isCompact={isCompact} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
      <p className="caption">
        {[omittedRows, hiddenColumns > 0 && `${hiddenColumns} more columns`].filter(Boolean).join(', ')}
      </p>
      <Legend entries={listLegendEntries(frame, unicodeSymbols)} />
    </Panel>
  )
}

function Cell({
  cell,
  divider,
  isCompact,
}: { cell: FrameCell; isCompact: boolean } & Pick<FrameLine, 'divider'>) {
  const glyph = getGlyph(cell, unicodeSymbols, isCompact)
  const text = isCompact && glyph ? '' : [cell.text, cell.detail].filter(Boolean).join(' ')
  return (
    <td className={getCellClass(cell)} data-divider={divider} title={glyph ? describeCell(cell) : undefined}>
      {glyph && (
        <span role="img" aria-label={describeCell({ state: cell.state, status: cell.status })}>
          {glyph}
        </span>
      )}
      {text && ` ${text}`}
    </td>
  )
}
