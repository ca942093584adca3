import { isMark } from '../../models/table/table-model.ts'
import { Panel, Scroller } from './panel.tsx'
import { type PageCell, type PageTable, type RunData, sampleAt } from './run-data.ts'
import { appearances, Legend } from './states.tsx'

const maxColumnsWithText = 10

type TableProps = { run: RunData; table: PageTable; at: number; node: string | undefined }

export function PropagationTable({ run, table, at, node: selected }: TableProps) {
  const { columns, focusColumn } = table
  const isCompact = columns.length > maxColumnsWithText
  const cellsByNode = new Map(
    table.rows.map(({ node, cells }) => [node, cells.map((series) => sampleAt(series, at) as PageCell)]),
  )
  const rows = (sampleAt(run.rows, at) ?? []).filter((row) => typeof row !== 'string' || cellsByNode.has(row))
  return (
    <Panel
      name={columns.length > 3 ? 'propagation wide' : 'propagation'}
      title="Propagation table"
      caption={sampleAt(table.summary, at)}
    >
      <Scroller label="Propagation table">
        <table className={isCompact ? 'compact' : undefined}>
          <thead>
            <tr>
              <th scope="col">node</th>
              {columns.map((label, column) => (
                <th key={column} scope="col" className={column === focusColumn ? 'followed' : undefined}>
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row">expected</th>
              {table.expected.map((series, column) => (
                <td key={column}>{sampleAt(series, at)}</td>
              ))}
            </tr>
            {rows.map((row, index) =>
              typeof row === 'string' ? (
                <tr key={row}>
                  <th scope="row" className={row === selected ? 'followed' : undefined}>
                    {row}
                  </th>
                  {cellsByNode.get(row)?.map(([state, text, isUpToDate], column) => (
                    <td
                      key={column}
                      className={isUpToDate && !isMark(state) ? 'good' : appearances[state].tone}
                      title={isCompact ? text : undefined}
                    >
                      <span role="img" aria-label={state}>
                        {appearances[state].glyph}
                      </span>
                      {!isCompact && ` ${text}`}
                    </td>
                  ))}
                </tr>
              ) : (
                <tr key={index} className="divider">
                  <td colSpan={columns.length + 1}>{row.divider}</td>
                </tr>
              ),
            )}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{table.totalHeading}</th>
              {columns.map((_, column) => {
                const count = [...cellsByNode.values()].filter((cells) => cells[column]?.[2]).length
                return <td key={column}>{isCompact ? count : `${count}/${cellsByNode.size}`}</td>
              })}
            </tr>
          </tfoot>
        </table>
      </Scroller>
      <p className="caption">{`Cells: ${table.caption}`}</p>
      <Legend states={table.rows.flatMap(({ cells }) => cells.flat().map(([, [state]]) => state))} />
    </Panel>
  )
}
