import type { ExplainedEvent } from '../../report/explanation.ts'
import type { StateComparison } from '../../rules/checks/state-comparison.ts'
import { tabulateComparison } from './state-comparison.ts'

/** An event's sentence and its comparison, for a view that already shows what the nodes had before. */
export function describeExplainedEvent({ text, comparison }: ExplainedEvent): string[] {
  return [text, ...(comparison ? describeComparison(comparison) : [])]
}

/** One phrase for each role, such as `expected "red" (ts 10.5, node n1)`. */
function describeComparison(comparison: StateComparison): string[] {
  const { head, rows } = tabulateComparison({
    ...comparison,
    rows: comparison.rows.filter(({ role }) => role !== 'had' && role !== 'received'),
  })
  const [subject, , ...headings] = head
  const phrases: string[] = []
  for (const { cells } of rows) {
    const [role, value, ...fields] = cells
    const details = fields.flatMap((field, index) => (field ? `${headings[index]} ${field}` : []))
    const text = details.length > 0 ? `${value} (${details.join(', ')})` : value
    phrases.push(role ? `${role} ${text}` : `${phrases.pop()} and ${text}`)
  }
  return phrases.length === 0 ? [] : [`${subject}: ${phrases.join('; ')}.`]
}
