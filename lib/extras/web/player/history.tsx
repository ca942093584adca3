import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { Panel, Scroller } from './panel.tsx'
import type { PageHistory } from './run-data.ts'
import { Legend } from './states.tsx'

/** Every row, with the clock's own highlighted. */
export function HistoryTable({ history, current }: { history: PageHistory; current: number }) {
  const { nodes, failure, subject, rows, legend } = history
  const renderNote = (text: string | undefined, className: string) =>
    text && (
      <tr>
        <td colSpan={nodes.length + 2} className={className}>
          {text}
        </td>
      </tr>
    )
  return (
    <Panel
      name="propagation history wide"
      title="Propagation table"
      caption={[failure, subject].filter(Boolean).join(' ')}
    >
      <Scroller label="Propagation table" current={current}>
        <table>
          <thead>
            <tr>
              {['ms', ...nodes, 'What happened'].map((heading) => (
                <th key={heading} scope="col">
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          {rows.map((row, index) => (
            <tbody key={index}>
              {renderNote(row.omission, 'muted')}
              <tr aria-current={index === current || undefined}>
                <th scope="row">{row.isBlamed ? `${unicodeSymbols.pointer} ${row.time}` : row.time}</th>
                {nodes.map((node, column) => (
                  <td key={node} data-divider={row.cutBefore.includes(node) ? 'cut' : 'open'}>
                    {row.cells[column]?.map(({ text, hasCross }, line) => (
                      <div key={line} className={hasCross ? 'bad' : undefined}>
                        {text}
                      </div>
                    ))}
                  </td>
                ))}
                <td>{row.caption}</td>
              </tr>
            </tbody>
          ))}
        </table>
      </Scroller>
      <Legend entries={legend} />
    </Panel>
  )
}
