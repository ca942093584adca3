import { Box, Text, useWindowSize } from 'ink'
import { formatPortion } from '../../../common/format.ts'
import type { FanoutResults } from '../../../demos/fanout/calculate.ts'
import { nameFanoutChart, renderFanoutChart } from '../../../render/fanout/fanout-chart.ts'
import {
  renderDetails,
  renderFanoutAnswer,
  renderSettingDetails,
} from '../../../render/fanout/fanout-text.ts'
import { formatProbability, formatSmallProbability, keepUncertain } from '../../../render/fanout/format.ts'
import { describeAnswer, describeAssumptions, describeShortfall } from '../../../render/fanout/sentences.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { renderTable } from '../../../render/format/simple-table.ts'
import { formatMetric, wrap } from '../../../render/format/text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Plot } from '../../kit/components/plot.tsx'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { Paragraph } from '../../kit/components/text.tsx'
import { TextField } from '../../kit/components/text-field.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { createFanoutCalculator } from './effects.ts'
import { fieldLabels, formatSetting } from './inputs.ts'
import { getFanoutKeymap } from './keys.ts'
import { type FanoutState, fanoutSlot, fanoutTabs, listFields, restoreOrOpenFanout } from './state.ts'

export const fanoutScreen = defineScreen(fanoutSlot, {
  View: FanoutScreen,
  getKeymap: getFanoutKeymap,
  opensOn: { calculator: (_, { dispatch }) => dispatch(fanoutSlot.raise(restoreOrOpenFanout)) },
  effects: [createFanoutCalculator],
})

const methodLabels = { exact: 'exact result', hybrid: 'approximate result', simulated: 'simulated result' }

/** `placeholder` says why there are no results. */
type TabProps = { fanout: FanoutState; results: FanoutResults | undefined; placeholder: string }

/** While a number is being typed, the last outcome belongs to a value that's no longer on the screen. */
function selectAnswer({ draft, outcome, pending }: FanoutState): Omit<TabProps, 'fanout'> {
  if (draft.text !== '') return { results: undefined, placeholder: 'Press enter to calculate.' }
  return {
    results: outcome?.kind === 'solved' ? outcome.results : undefined,
    placeholder: outcome?.kind === 'error' && !pending ? outcome.message : 'Calculating...',
  }
}

function FanoutScreen({ screen: fanout }: ScreenProps<FanoutState>) {
  const { tab, pending } = fanout
  const { results, placeholder } = selectAnswer(fanout)
  const props = { fanout, results, placeholder }
  // Times are simulated even if the probability is exact, so the details label each.
  const mixesMethods = results?.time && results.method !== 'simulated'
  const method = results && !mixesMethods ? methodLabels[results.method] : ''
  return (
    <Screen title="Fanout calculator" status={pending ? 'calculating' : method}>
      <Tabs names={fanoutTabs} selected={tab} />
      {tab === 'Calculator' && <Calculator {...props} />}
      {tab === 'Formulas' && (
        <Pane title="Formulas" isFocused>
          <ScrollText
            render={(style) =>
              results && !pending ? renderFormulas(results, style) : wrap(placeholder, style.width)
            }
          />
        </Pane>
      )}
    </Screen>
  )
}

function renderFormulas(results: FanoutResults, style: RenderOptions): string[] {
  const note =
    'The textbook formulas count synchronous rounds with no send limit. To see them, set Interval and Max sends to 0.'
  return [...renderDetails(results, style), ...(results.formulas ? [] : ['', ...wrap(note, style.width)])]
}

/** Such an answer needs no times, confidence intervals or caveats, which leaves room for a large chart. */
function isMinFanoutInRounds({ query, rounds, method }: FanoutResults): boolean {
  return query.solve === 'fanout' && rounds !== 'inf' && method !== 'simulated'
}

/** The formulas have their own tab. */
function omitFormulas(results: FanoutResults): FanoutResults {
  return { ...results, query: { ...results.query, showsFormulas: false }, formulas: undefined }
}

/** Starts with how the task differs from the calculator, while the form still has the task's cluster and model. */
function renderFormDetails(
  { taskModel }: FanoutState,
  results: FanoutResults,
  style: RenderOptions,
): string[] {
  const details = renderSettingDetails(omitFormulas(results), style)
  const { nodes, model } = results.query
  const matchesTask = taskModel?.settings.nodes === nodes && taskModel.settings.model === model
  if (!matchesTask || !taskModel.difference) return details
  return [...wrap(taskModel.difference, style.width), '', ...details]
}

function Calculator(props: TabProps) {
  const { fanout, results } = props
  const { columns, rows } = useWindowSize()
  if (rows < 20 || columns < 60) return <SmallCalculator {...props} />
  const hasDetails = results !== undefined && !isMinFanoutInRounds(results)
  const hasChart = !hasDetails && columns >= 76
  const isLarge = columns >= 110 && rows >= 32
  const outcome = results && !hasDetails && <OutcomePane results={results} hasTable={isLarge} />
  // In a short window, the form fills its column.
  const isOutcomeUnderChart = hasChart && rows < 26
  const note =
    results && (isLarge || results.time)
      ? describeAssumptions(results)
      : 'K is the number of peers a node sends to in a round.'
  return (
    <>
      <AnswerPane {...props} note={note} />
      <Box flexGrow={1} flexBasis={0}>
        <Box flexDirection="column" width={hasChart || hasDetails ? 32 : '100%'}>
          <InputsPane {...fanout} maxFields={rows - 14} />
          {!isOutcomeUnderChart && outcome}
        </Box>
        {hasChart && results && (
          <Box flexDirection="column" flexGrow={1} flexBasis={0}>
            <Pane title={nameFanoutChart(results)}>
              <Plot draw={(canvas) => renderFanoutChart(results, canvas)} />
            </Pane>
            {isOutcomeUnderChart && <Box height={5}>{outcome}</Box>}
          </Box>
        )}
        {hasDetails && (
          <Pane title="Details">
            <ScrollText hasPageKeys render={(style) => renderFormDetails(fanout, results, style)} />
          </Pane>
        )}
      </Box>
    </>
  )
}

function SmallCalculator({ fanout, results, placeholder }: TabProps) {
  const { paint } = useTheme()
  const { rows } = useWindowSize()
  if (results && isMinFanoutInRounds(results)) {
    const answer = `Minimum K for P(all) ${results.query.target}: ${results.isMet ? results.fanout : 'none'}`
    return (
      <>
        <Text> {paint('fresh', fanout.pending ? placeholder : answer)}</Text>
        <InputsPane {...fanout} maxFields={Math.max(1, rows - 7)} />
      </>
    )
  }
  return (
    <>
      <InputsPane {...fanout} maxFields={1} />
      <ScrollText
        hasPageKeys
        render={(style) =>
          results && !fanout.pending
            ? [...renderFanoutAnswer(results, style), '', ...renderFormDetails(fanout, results, style)]
            : wrap(placeholder, style.width)
        }
      />
    </>
  )
}

/** The previous answer stays during a calculation, so that the layout doesn't jump on every key. */
function AnswerPane({ fanout: { pending, draft }, results, placeholder, note }: TabProps & { note: string }) {
  const { paint } = useTheme()
  const isUndecided = pending || draft.text !== '' || results?.isTooClose
  const verdictColor = results?.isMet ? 'good' : 'bad'
  const color = isUndecided ? 'strong' : verdictColor
  return (
    <Pane title={pending && results ? 'Previous answer' : 'Answer'} fitsContent>
      <Paragraph>{paint('strong', paint(color, results ? describeAnswer(results) : placeholder))}</Paragraph>
      <Paragraph>{(results && describeShortfall(results)) || note}</Paragraph>
    </Pane>
  )
}

/** A longer formula takes the label's place, and then scrolls. */
const maxDraftBesideLabel = 9

function InputsPane({ settings, field: selected, draft, maxFields }: FanoutState & { maxFields: number }) {
  const { paint, symbols } = useTheme()
  const fields = listFields(settings)
  const position = fields.indexOf(selected) + 1
  const first = Math.max(0, position - maxFields)
  const hint = maxFields < fields.length ? ` ${position}/${fields.length}` : ''
  return (
    <Pane title={`Inputs${hint} (type a number)`} fitsContent isFocused>
      {fields.slice(first, first + maxFields).map((field) => {
        const isSelected = field === selected
        const typedLength = isSelected ? draft.text.length : 0
        const label = typedLength > maxDraftBesideLabel ? '' : fieldLabels[field]
        return (
          <Box key={field} justifyContent="space-between" aria-state={{ selected: isSelected }}>
            <Text>{isSelected ? paint('title', `${symbols.pointer} ${label}`) : `  ${label}`}</Text>
            {typedLength === 0 ? (
              <Text>{paint(isSelected ? 'selected' : 'strong', ` ${formatSetting(settings, field)} `)}</Text>
            ) : (
              <Box flexGrow={label ? 0 : 1} width={maxDraftBesideLabel + 1} marginLeft={1}>
                <TextField field={draft} />
              </Box>
            )}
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
        hasPageKeys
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
