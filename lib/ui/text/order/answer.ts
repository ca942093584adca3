import { formatDuration } from '../../../grading/checks/format.ts'
import { getCausalOrder, type OrderQuestion } from '../../../simulator/trace/causality.ts'
import type { Symbols } from '../symbols.ts'

export const orderPrompt = 'A before B, after it, or neither?'

/** Explains whether A happens before B, after B, or concurrently. */
export function formatOrderAnswer(question: OrderQuestion, symbols: Symbols): string {
  const { excerpt, a, b } = question
  const [first, last] = a < b ? ['A', 'B'] : ['B', 'A']
  const order = getCausalOrder(question)
  if (order !== 'neither')
    return `A comes ${order} B: a causal path leads from ${first} to ${last}, ${formatCausalPath(question, symbols)}. So ${first} can influence ${last}.`
  const gapMs = Math.abs((excerpt[a]?.event.at ?? 0) - (excerpt[b]?.event.at ?? 0))
  const clockNote = gapMs === 0 ? '' : `, although ${first} was ${formatDuration(gapMs)} earlier by the clock`
  return `Neither comes first: nothing leads from ${first} to ${last}, so neither node can know of the other's event. A and B are concurrent${clockNote}.`
}

/** Fits in 40 columns. */
export function formatShortOrderAnswer(question: OrderQuestion, symbols: Symbols): string {
  const order = getCausalOrder(question)
  return order === 'neither'
    ? 'Neither: they are concurrent.'
    : `A comes ${order} B: ${formatCausalPath(question, symbols)}`
}

/** For example, "n1 → n2 → n3". */
function formatCausalPath({ excerpt, causalPath = [] }: OrderQuestion, { arrows }: Symbols): string {
  const participants = causalPath.map((index) => excerpt[index]?.participant)
  return participants.filter((name, index) => name !== participants[index - 1]).join(` ${arrows.right} `)
}
