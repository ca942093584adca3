import { formatDuration } from '../../../grading/checks/format.ts'
import { type CausalOrder, getCausalOrder, type OrderQuestion } from '../../../simulator/trace/causality.ts'
import type { RenderOptions } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'

export const orderPrompt = 'A before B, after it, or neither?'
export const orderAdvice =
  "A and B are events from your last run. A causal path goes down a node's line or along a message. An earlier time alone proves nothing."

/** The numbered choices. Once answered, marks the correct choice and the learner's. */
export function renderOrderChoices(
  question: OrderQuestion,
  answer: CausalOrder | undefined,
  { paint, symbols }: Omit<RenderOptions, 'width'>,
): string[] {
  const choices = {
    before: `A ${symbols.arrows.right} B: a causal path leads from A to B`,
    after: `B ${symbols.arrows.right} A: a causal path leads from B to A`,
    neither: 'Concurrent: no path leads either way',
  }
  return Object.entries(choices).map(([order, text], index) => {
    if (answer === undefined) return `${paint('title', `${index + 1}`)} ${text}`
    const label = order === answer ? `${text} (your answer)` : text
    if (order === getCausalOrder(question)) return paint('good', `${symbols.passed} ${label}`)
    return order === answer ? paint('bad', `${symbols.failed} ${label}`) : paint('quiet', `  ${label}`)
  })
}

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
