import { formatDuration } from '../../../grading/checks/format.ts'
import { getCausalOrder, type OrderQuestion } from '../../../simulator/trace/causality.ts'
import type { Symbols } from '../symbols.ts'

export const orderPrompt = 'A before B, after it, or neither?'

/** How it is and why, as one paragraph. */
export function formatOrderAnswer(question: OrderQuestion, symbols: Symbols): string {
  const { excerpt, a, b } = question
  const [first, last] = a < b ? ['A', 'B'] : ['B', 'A']
  const order = getCausalOrder(question)
  if (order !== 'neither')
    return `A comes ${order} B: a way leads from ${first} to ${last}, ${handsOf(question, symbols)}. So what was known at ${first} can be known at ${last}.`
  const apart = Math.abs((excerpt[a]?.event.at ?? 0) - (excerpt[b]?.event.at ?? 0))
  const clock = apart === 0 ? '' : `, although ${first} was ${formatDuration(apart)} earlier by the clock`
  return `Neither comes first: nothing leads from ${first} to ${last}, so neither node can know of the other's event. A and B are concurrent${clock}.`
}

/** The same in a line of 40 columns. */
export function formatShortOrderAnswer(question: OrderQuestion, symbols: Symbols): string {
  const order = getCausalOrder(question)
  return order === 'neither'
    ? 'Neither: nothing leads across.'
    : `A comes ${order} B: ${handsOf(question, symbols)}`
}

/** "n1 → n2 → n3": through whose hands it went. */
function handsOf({ excerpt, causalPath = [] }: OrderQuestion, { arrows }: Symbols): string {
  const hands = causalPath.map((index) => excerpt[index]?.participant)
  return hands.filter((who, index) => who !== hands[index - 1]).join(` ${arrows.right} `)
}
