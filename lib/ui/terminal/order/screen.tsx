import { getCausalOrder } from '../../../simulator/trace/causality.ts'
import {
  formatOrderAnswer,
  formatShortOrderAnswer,
  orderAdvice,
  orderPrompt,
  renderOrderChoices,
} from '../../text/order/answer.ts'
import { describeOrderDiagram, renderOrderDiagram } from '../../text/order/render.ts'
import { Lines } from '../components/lines.tsx'
import { Pane } from '../components/pane.tsx'
import { Paragraph } from '../components/paragraph.tsx'
import { Plot } from '../components/plot.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText, ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { AppState } from '../state.ts'

/** A happens-before quiz on two events from the learner's own run. */
export function OrderScreen({ state: { order, size, isScreenReader } }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  if (!order) return null
  const { question, answer, seed, score } = order
  const isAnswered = answer !== undefined
  const verdict =
    answer === getCausalOrder(question)
      ? paint('good', `${symbols.passed} Correct`)
      : paint('bad', `${symbols.failed} Incorrect`)
  const heading = isAnswered ? verdict : orderPrompt
  if (size.rows < 21 && !isScreenReader)
    return (
      <Screen title={heading}>
        <ScrollText render={(style) => renderOrderDiagram(question, isAnswered, { ...style, height: 1 })} />
        {isAnswered && <Lines lines={[formatShortOrderAnswer(question, symbols)]} />}
      </Screen>
    )
  const status = `score ${score}/${isAnswered ? seed : seed - 1}`
  const legend = ['Time runs down', `${symbols.bullet} event`, 'arrows are messages']
  return (
    <Screen title={`Happens-before quiz: question ${seed}`} status={status}>
      <Pane title={heading} height={8} isFocused>
        <ScrollView key={`${seed} ${answer}`}>
          <Lines lines={renderOrderChoices(question, answer, { paint, symbols })} />
          <Paragraph>{isAnswered ? formatOrderAnswer(question, symbols) : `\n${orderAdvice}`}</Paragraph>
        </ScrollView>
      </Pane>
      {isScreenReader ? (
        <Lines lines={describeOrderDiagram(question)} />
      ) : (
        <Pane title={legend.join(symbols.separator)}>
          <Plot draw={(canvas) => renderOrderDiagram(question, isAnswered, canvas)} />
        </Pane>
      )}
    </Screen>
  )
}
