import { Box, Text } from 'ink'
import { formatPortion } from '../../../common/format.ts'
import { renderTable } from '../../format/simple-table.ts'
import { formatMetric, wrap } from '../../format/text.ts'
import { Pane } from '../../terminal/components/pane.tsx'
import { Plot } from '../../terminal/components/plot.tsx'
import { Screen, Tabs } from '../../terminal/components/screen.tsx'
import { ScrollText } from '../../terminal/components/scroll-view.tsx'
import { Paragraph } from '../../terminal/components/text.tsx'
import { useTheme } from '../../terminal/hooks/use-theme.ts'
import { useWindowSize } from '../../terminal/hooks/use-window-size.ts'
import type { ScreenProps } from '../../terminal/state/app.ts'
import { type FanoutState, fanoutTabs } from './state/fanout.ts'
import { fieldLabels, fields } from './state/fanout-inputs.ts'
import type { FanoutResults } from './state/fanout-results.ts'
import { fanoutChartTitle, renderFanoutChart } from './text/fanout-chart.ts'
import { describeAnswer, describeAssumptions, renderDetails } from './text/fanout-text.ts'
import { formatProbability, formatSmallProbability, keepUncertain } from './text/format.ts'

export function FanoutScreen({ screen: fanout }: ScreenProps<'fanout'>) {
  const { tab, results } = fanout
  const status = results.answer.method === 'exact' ? 'exact result' : 'approximate result'
  return (
    <Screen title="Fanout calculator" status={status}>
      <Tabs names={fanoutTabs} selected={tab} />
      {tab === 'Calculator' && <Calculator {...fanout} />}
      {tab === 'Formulas' && (
        <Pane title="Formulas" isFocused>
          <ScrollText
            render={(style) => renderDetails({ ...results, showsFormulas: true }, results.fanout, style)}
          />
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

function InputsPane({ settings, field: selected, draft }: FanoutState) {
  const { paint, symbols } = useTheme()
  const values = {
    ...settings,
    nodes: formatMetric(settings.nodes),
    model: settings.model === 'forever' ? 'every round' : 'once',
    ...(draft !== '' && { [selected]: `${draft}_` }),
  }
  return (
    <Pane title="Inputs (type a number)" fitsContent isFocused>
      {fields.map((field) => {
        const [label, value] = [fieldLabels[field], values[field]]
        const isSelected = field === selected
        return (
          <Box key={field} justifyContent="space-between" aria-state={{ selected: isSelected }}>
            <Text>{isSelected ? paint('title', `${symbols.pointer} ${label}`) : `  ${label}`}</Text>
            <Text>{paint(isSelected ? 'selected' : 'strong', ` ${value} `)}</Text>
          </Box>
        )
      })}
    </Pane>
  )
}

/** What the answer delivers and costs, and how the value spreads. */
function OutcomePane({ results, hasTable }: { results: FanoutResults; hasTable: boolean }) {
  const { question, fanout, delivery } = results
  const { paint } = useTheme()
  const { reach, messages, byRound } = delivery
  const metrics = {
    'P(all)': formatProbability(keepUncertain(reach.pAll, reach.pMiss), question.target),
    'P(some missed)': formatSmallProbability(reach.pMiss),
    'Mean messages': formatMetric(Math.round(messages)),
  }
  const head = ['round', 'mean reached']
  const reached = byRound.map(({ missed }) => formatPortion(question.nodes - missed, question.nodes, 1))
  const rows = reached.map((count, round) => [`${round}`, count])
  return (
    <Pane title={`With K = ${fanout}`}>
      <ScrollText
        scrollKeys={{ up: 'PgUp', down: 'PgDn' }}
        render={({ width }) => [
          ...Object.entries(metrics).map(
            ([label, value]) => label.padEnd(width - value.length) + paint('strong', value),
          ),
          ...(hasTable
            ? ['', ...renderTable({ head, rows }, width, paint)]
            : wrap(`Mean reached by round: ${reached.join(', ')}`, width)),
        ]}
      />
    </Pane>
  )
}
