import { getCausalOrder } from '../../../simulator/trace/causality.ts'
import { formatOrderAnswer, formatShortOrderAnswer, orderPrompt } from '../../text/order/answer.ts'
import { describeOrderDiagram, renderOrderDiagram } from '../../text/order/render.ts'
import { wrap } from '../../text/text.ts'
import type { ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import type { OrderState } from './state.ts'

/** Two events of a run and what lies around them; after an answer, the way from one to the other, or that there is none. */
export function orderScreen(
  { question, answer, trace }: OrderState,
  layout: ScreenLayout,
  tools: ScreenContext,
): ScreenView {
  const { width, body: height, ruled } = layout
  const isAnswered = answer !== undefined
  const told = formatOrderAnswer(question, tools.symbols)
  // It has its room from the beginning, so that the picture stays as it is.
  const text = ruled ? ['', ...wrap(told, width)] : []
  const picture = renderOrderDiagram(question, isAnswered, { ...tools, width, height: height - text.length })
  const { scenario, seed } = trace.plan
  return {
    title: orderPrompt,
    aside: isAnswered ? (answer === getCausalOrder(question) ? 'right' : `not ${answer}`) : '',
    body: [...picture, ...(isAnswered ? text : [])],
    isScreenReader: [...describeOrderDiagram(question), ...(isAnswered ? [told] : [])],
    info:
      isAnswered && !ruled ? formatShortOrderAnswer(question, tools.symbols) : `${scenario}, seed ${seed}`,
  }
}
