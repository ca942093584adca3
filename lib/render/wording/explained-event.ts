import type { ExplainedEvent } from '../../report/explanation.ts'
import type { StateComparison } from '../../rules/checks/state-comparison.ts'
import { tabulateComparison } from './state-comparison.ts'

/** An event's sentence and the state that it expects, for a view whose cells show the actual state. */
export function describeExplainedEvent({ text, comparison }: ExplainedEvent): string[] {
  return [text, ...(comparison ? describeExpected(comparison) : [])]
}

/** As in `Expected for "x" at n1: "red" (ts 10.5, node n1).` */
function describeExpected(comparison: StateComparison): string[] {
  // A tag is the reference model's, and the program may never have made it.
  const expected = comparison.rows.filter(({ role }) => role === 'expected').map(({ tag: _, ...row }) => row)
  const { head, rows } = tabulateComparison({ ...comparison, rows: expected })
  const [subject, , ...headings] = head
  const states = rows.map(({ cells: [, value, ...fields] }) => {
    const details = fields.flatMap((field, index) => (field ? `${headings[index]} ${field}` : []))
    return details.length > 0 ? `${value} (${details.join(', ')})` : value
  })
  return states.length === 0 ? [] : [`Expected for ${subject}: ${states.join(' and ')}.`]
}
