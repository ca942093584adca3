import { Box, Text } from 'ink'
import { formatPortion } from '../../../common/format.ts'
import type { FanoutResults } from '../../../demos/fanout/calculate.ts'
import { fanoutChartTitle, renderFanoutChart } from '../../../render/fanout/fanout-chart.ts'
import {
  renderDetails,
  renderFanoutReport,
  renderSettingDetails,
} from '../../../render/fanout/fanout-text.ts'
import { formatProbability, formatSmallProbability, keepUncertain } from '../../../render/fanout/format.ts'
import { describeAnswer, describeAssumptions, describeShortfall } from '../../../render/fanout/sentences.ts'
import { renderTable } from '../../../render/format/simple-table.ts'
import { formatMetric, wrap } from '../../../render/format/text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Plot } from '../../kit/components/plot.tsx'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { Paragraph } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { useWindowSize } from '../../kit/hooks/use-window-size.ts'
import { createFanoutCalculator } from './effects.ts'
import { type FanoutField, fieldLabels, formatSetting } from './inputs.ts'
import { getFanoutKeymap } from './keys.ts'
import { type FanoutState, fanoutSlot, fanoutTabs, listFields } from './state.ts'

export const fanoutScreen = defineScreen(fanoutSlot, {
  View: FanoutScreen,
  getKeymap: getFanoutKeymap,
  effects: [createFanoutCalculator],
})

const methodLabels = { exact: 'exact result', hybrid: 'approximate result', simulated: 'simulated result' }
const pageKeys = { up: 'PgUp', down: 'PgDn' }

/** `placeholder` says why there are no results. */
type TabProps = { fanout: FanoutState; results: FanoutResults | undefined; placeholder: string }

function FanoutScreen({ screen: fanout }: ScreenProps<FanoutState>) {
  const { tab, outcome, pending } = fanout
  const results = outcome?.kind === 'solved' ? outcome.results : undefined
  const placeholder = outcome?.kind === 'error' && !pending ? outcome.message : 'Calculating...'
  const props = { fanout, results, placeholder }
  // A setting's times are simulated even if its probability is exact, so that tab labels each.
  const method = results && tab !== 'My setting' ? methodLabels[results.method] : ''
  return (
    <Screen title="Fanout calculator" status={pending ? 'calculating' : method}>
      <Tabs names={fanoutTabs} selected={tab} />
      {tab === 'Calculator' && <Calculator {...props} />}
      {tab === 'Formulas' && (
        <Pane title="Formulas" isFocused>
          <ScrollText
            render={(style) =>
              results && !pending ? renderDetails(results, style) : wrap(placeholder, style.width)
            }
          />
        </Pane>
      )}
      {tab === 'My setting' && <Evaluation {...props} />}
    </Screen>
  )
}

function Calculator(props: TabProps) {
  const { fanout, results, placeholder } = props
  const { paint } = useTheme()
  const { columns, rows } = useWindowSize()
  const hasChart = columns >= 76
  const isLarge = columns >= 110 && rows >= 32
  if (rows < 20 || columns < 60) {
    const answer =
      results && !fanout.pending
        ? `Minimum K for P(all) ${results.query.target}: ${results.isMet ? results.fanout : 'none'}`
        : placeholder
    return (
      <>
        <Text> {paint('fresh', answer)}</Text>
        <InputsPane {...fanout} />
      </>
    )
  }
  const note =
    isLarge && results ? describeAssumptions(results) : 'K is the number of peers a node sends to in a round.'
  return (
    <>
      <AnswerPane {...props} note={note} />
      <Box flexGrow={1} flexBasis={0}>
        <Box flexDirection="column" width={hasChart ? 32 : '100%'}>
          <InputsPane {...fanout} />
          {results && <OutcomePane results={results} hasTable={isLarge} />}
        </Box>
        {hasChart && results && (
          <Pane title={fanoutChartTitle} aria-hidden>
            <Box height={1} />
            <Plot draw={(canvas) => renderFanoutChart(results, canvas)} />
          </Pane>
        )}
      </Box>
    </>
  )
}

function Evaluation(props: TabProps) {
  const { fanout, results, placeholder } = props
  const { columns, rows } = useWindowSize()
  if (rows < 20 || columns < 60)
    return (
      <>
        <InputsPane {...fanout} fields={[fanout.field]} />
        <ScrollText
          scrollKeys={pageKeys}
          render={(style) =>
            results && !fanout.pending ? renderFanoutReport(results, style) : wrap(placeholder, style.width)
          }
        />
      </>
    )
  return (
    <>
      <AnswerPane {...props} note="" />
      <Box flexGrow={1} flexBasis={0}>
        <Box flexDirection="column" width={32}>
          <InputsPane {...fanout} />
        </Box>
        <Pane title="Details">
          <ScrollText
            scrollKeys={pageKeys}
            render={(style) => (results ? renderSettingDetails(results, style) : [])}
          />
        </Pane>
      </Box>
    </>
  )
}

/** The previous answer stays during a calculation, so that the layout doesn't jump on every key. */
function AnswerPane({ fanout: { pending }, results, placeholder, note }: TabProps & { note: string }) {
  const { paint } = useTheme()
  const color = pending || results?.isTooClose ? 'strong' : results?.isMet ? 'good' : 'bad'
  return (
    <Pane title={pending && results ? 'Previous answer' : 'Answer'} fitsContent>
      <Paragraph>{paint('strong', paint(color, results ? describeAnswer(results) : placeholder))}</Paragraph>
      <Paragraph>{(results && describeShortfall(results)) || note}</Paragraph>
    </Pane>
  )
}

function InputsPane({
  settings,
  field: selected,
  draft,
  tab,
  fields = listFields(tab),
}: FanoutState & { fields?: FanoutField[] }) {
  const { paint, symbols } = useTheme()
  return (
    <Pane title="Inputs (type a number)" fitsContent isFocused>
      {fields.map((field) => {
        const label = fieldLabels[field]
        const isSelected = field === selected
        const value = isSelected && draft !== '' ? `${draft}_` : formatSetting(settings, field)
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
  const { query, fanout, delivery } = results
  const { paint } = useTheme()
  const { reach, messages, byRound } = delivery
  const metrics = {
    'P(all)': formatProbability(keepUncertain(reach.pAll, reach.pMiss), query.target),
    'P(some missed)': formatSmallProbability(reach.pMiss),
    'Mean messages': formatMetric(Math.round(messages)),
  }
  const head = ['round', 'mean reached']
  const reached = byRound.map(({ missed }) => formatPortion(query.nodes - missed, query.nodes, 1))
  const rows = reached.map((count, round) => [`${round}`, count])
  return (
    <Pane title={`With K = ${fanout}`}>
      <ScrollText
        scrollKeys={pageKeys}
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
