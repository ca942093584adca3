import { formatExactTime } from '../../common/format.ts'
import type { VariableHistoryEntry } from '../../grading/report/variable-history.ts'
import { unicodeSymbols } from '../format/symbols.ts'
import { historyTitle, listHistoryRows } from '../models/report/history-rows.ts'

export function VariableHistory({ history, file }: { history: VariableHistoryEntry[]; file: string }) {
  return (
    <div className="cause history">
      <h3>{historyTitle}</h3>
      <table>
        <thead>
          <tr>
            {['Time', 'Node', 'Trigger', 'Change'].map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {listHistoryRows(history, file, unicodeSymbols).map(({ at, node, trigger, changes }, index) => (
            <tr key={index}>
              <td>{formatExactTime(at)}</td>
              <td>{node}</td>
              <td>{trigger}</td>
              <td>{changes.join('\n')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
