import { Text } from 'ink'
import { getCausalOrder } from '../../../simulator/trace/causality.ts'
import { formatOrderAnswer, formatShortOrderAnswer, orderPrompt } from '../../text/order/answer.ts'
import { describeOrderDiagram, renderOrderDiagram } from '../../text/order/render.ts'
import { Lines } from '../components/lines.tsx'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText, ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { AppState } from '../state.ts'

/** A happens-before quiz on two events from the learner's own run. */
export function OrderScreen({ state: { order, size, isScreenReader } }: { state: AppState }) {
  const { paint, symbols } = useTheme()
  if (!order) return null
  const { question, answer, trace } = order
  const isAnswered = answer !== undefined
  const verdict =
    answer === getCausalOrder(question)
      ? paint('good', `${symbols.passed} Correct`)
      : paint('bad', `${symbols.failed} Incorrect`)
  const heading = isAnswered ? verdict : orderPrompt
  if (size.rows < 20 && !isScreenReader)
    return (
      <Screen title={heading}>
        <ScrollText render={(style) => renderOrderDiagram(question, isAnswered, { ...style, height: 1 })} />
        {isAnswered && <Lines lines={[formatShortOrderAnswer(question, symbols)]} />}
      </Screen>
    )
  const legend = ['Time runs down', `${symbols.bullet} event`, 'diagonals are messages']
  return (
    <Screen title="Happens-before quiz" status={`${trace.plan.scenario}, seed ${trace.plan.seed}`}>
      <Pane title={heading} height={5} isFocused>
        <ScrollView key={`${order.seed} ${answer}`}>
          {isAnswered ? (
            <Text>{formatOrderAnswer(question, symbols)}</Text>
          ) : (
            <>
              <Text>{paint('title', 'b')} Before: a causal path leads from A to B.</Text>
              <Text>{paint('title', 'a')} After: a causal path leads from B to A.</Text>
              <Text>{paint('title', 'n')} Neither: A and B are concurrent.</Text>
            </>
          )}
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
