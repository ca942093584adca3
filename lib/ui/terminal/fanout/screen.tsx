import { Box, Text } from 'ink'
import { fanoutChartTitle, renderFanoutChart } from '../../text/epidemic/fanout-chart.ts'
import {
  describeAnswer,
  describeAssumptions,
  renderFanoutTable,
  renderFormulas,
} from '../../text/epidemic/fanout-text.ts'
import { formatProbability } from '../../text/epidemic/probability.ts'
import { Pane } from '../components/pane.tsx'
import { Paragraph } from '../components/paragraph.tsx'
import { Plot } from '../components/plot.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { AppState } from '../state.ts'
import { AnswerPane, InputsPane, TrialPane } from './panes.tsx'
import { QuizScreen } from './quiz.tsx'
import type { FanoutState } from './state.ts'

export function FanoutScreen({ state: { fanout } }: { state: AppState }) {
  if (fanout === undefined) return null
  if (fanout.view === 'quiz') return <QuizScreen {...fanout} />
  const { view, results, settings } = fanout
  const status = results.answer.method === 'exact' ? 'exact result' : 'approximate result'
  return (
    <Screen title="Fanout calculator" status={status}>
      {view === 'formulas' ? (
        <Pane title="Formulas" isFocused>
          <ScrollText render={(style) => renderFormulas(results, settings.fanout, style)} />
        </Pane>
      ) : (
        <Calculator {...fanout} />
      )}
    </Screen>
  )
}

function Calculator(fanout: FanoutState) {
  const { paint } = useTheme()
  const { columns, rows } = useWindowSize()
  const { results, settings } = fanout
  const { minFanout } = results.answer
  const hasChart = columns >= 76
  const isLarge = columns >= 110 && rows >= 32
  const chart = { rows: results.rows, minFanout, selected: settings.fanout }
  if (rows < 20 || columns < 60) {
    const answer = `Minimum K for P(all) ${results.question.target}: ${minFanout ?? 'none'}`
    const trial = `K = ${settings.fanout} gives ${formatProbability(results.delivery.reach.pAll)}`
    return (
      <>
        <Text> {paint('fresh', answer)}</Text>
        <InputsPane {...fanout} />
        <Text> {trial}</Text>
      </>
    )
  }
  return (
    <>
      <AnswerPane fanout={minFanout}>
        <Paragraph>{paint('strong', describeAnswer(results))}</Paragraph>
        <Text>
          {isLarge
            ? describeAssumptions(results.question)
            : 'K is the number of peers a node sends to in a round.'}
        </Text>
      </AnswerPane>
      <Box flexGrow={1} flexBasis={0}>
        <Box flexDirection="column" width={hasChart ? 32 : '100%'}>
          <InputsPane {...fanout} />
          <TrialPane fanout={fanout} showsRounds={isLarge} />
        </Box>
        {hasChart && (
          <Box flexDirection="column" flexGrow={1} flexBasis={0} aria-hidden>
            <Pane title={fanoutChartTitle}>
              <Box height={1} />
              <Plot draw={(canvas) => renderFanoutChart(chart, canvas)} />
            </Pane>
            {isLarge && (
              <Pane title="Reliability and cost" height={8}>
                <ScrollText render={(style) => renderFanoutTable(results, settings.fanout, style)} />
              </Pane>
            )}
          </Box>
        )}
      </Box>
    </>
  )
}
