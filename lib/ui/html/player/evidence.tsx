import type { EvidenceTable } from '../../models/evidence/evidence-table.ts'
import { Panel, Scroller } from './panel.tsx'

const toneClasses = { quiet: 'muted', warn: 'warn' }

/** What the run got wrong, if it isn't the replicas' state. Unlike the other panels, it doesn't follow the clock. */
export function Evidence({ table: { caption, columns, rows, gauge, note } }: { table: EvidenceTable }) {
  return (
    <Panel name="propagation wide" title="At the failure" caption={caption}>
      {gauge && (
        <p className="bad">{`✗ Measured ${gauge.measured.toLocaleString('en-US')}, and the limit is ${gauge.limit.toLocaleString('en-US')}.`}</p>
      )}
      <Scroller label={caption}>
        <table>
          <thead>
            <tr>
              {columns.map(({ heading }) => (
                <th key={heading} scope="col">
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ cells, isWrong, tone, share, depth = 0 }, row) => (
              <tr key={row}>
                {cells.map((cell, column) => (
                  <td key={column} className={isWrong ? 'bad' : tone && toneClasses[tone]}>
                    {column === 0 && `${'\u2003'.repeat(depth)}${isWrong ? '✗ ' : ''}`}
                    {column === 1 && share !== undefined && (
                      <progress value={share} aria-label="Relative to the busiest node" />
                    )}
                    {` ${cell}`}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
      {note && <p className="caption">{note}</p>}
    </Panel>
  )
}
