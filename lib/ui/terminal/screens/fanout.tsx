import { Box, Text } from 'ink'
import { fanoutChartTitle, renderFanoutChart } from '../../text/epidemic/fanout-chart.ts'
import { describeAnswer, describeAssumptions, renderFormulas } from '../../text/epidemic/fanout-text.ts'
import { Pane } from '../components/pane.tsx'
import { Plot } from '../components/plot.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { Tabs } from '../components/tabs.tsx'
import { Paragraph } from '../components/text.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { AppState } from '../state/app.ts'
import { type FanoutState, fanoutTabs } from '../state/fanout.ts'
import { InputsPane, OutcomePane } from './fanout-panes.tsx'

export function FanoutScreen({ state: { fanout } }: { state: AppState }) {
  if (fanout === undefined) return null
  const { tab, results } = fanout
  const status = results.answer.method === 'exact' ? 'exact result' : 'approximate result'
  return (
    <Screen title="Fanout calculator" status={status}>
      <Tabs names={fanoutTabs} selected={tab} />
      {tab === 'Calculator' && <Calculator {...fanout} />}
      {tab === 'Formulas' && (
        <Pane title="Formulas" isFocused>
          <ScrollText render={(style) => renderFormulas(results, results.fanout, style)} />
        </Pane>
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
  const chart = { rows: results.rows, minFanout, target: settings.target }
  if (rows < 20 || columns < 60) {
    const answer = `Minimum K for P(all) ${results.question.target}: ${minFanout ?? 'none'}`
    return (
      <>
        <Text> {paint('fresh', answer)}</Text>
        <InputsPane {...fanout} />
      </>
    )
  }
  return (
    <>
      <Pane title="Answer" fitsContent>
        <Paragraph>
          {paint('strong', paint(minFanout === null ? 'bad' : 'good', describeAnswer(results)))}
        </Paragraph>
        <Text>
          {isLarge
            ? describeAssumptions(results.question)
            : 'K is the number of peers a node sends to in a round.'}
        </Text>
      </Pane>
      <Box flexGrow={1} flexBasis={0}>
        <Box flexDirection="column" width={hasChart ? 32 : '100%'}>
          <InputsPane {...fanout} />
          <OutcomePane results={results} hasTable={isLarge} />
        </Box>
        {hasChart && (
          <Pane title={fanoutChartTitle} aria-hidden>
            <Box height={1} />
            <Plot draw={(canvas) => renderFanoutChart(chart, canvas)} />
          </Pane>
        )}
      </Box>
    </>
  )
}
