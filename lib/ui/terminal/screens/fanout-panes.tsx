import { Box, Text } from 'ink'
import { renderTable } from '../../format/simple-table.ts'
import { formatMetric, wrap } from '../../format/text.ts'
import { formatProbability, formatSmallProbability } from '../../text/epidemic/probability.ts'
import { Pane } from '../components/pane.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import type { FanoutState } from '../state/fanout.ts'
import { fieldLabels, fields } from '../state/fanout-inputs.ts'
import type { FanoutResults } from '../state/fanout-results.ts'

export function InputsPane({ settings, field: selected, draft }: FanoutState) {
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
export function OutcomePane({ results, hasTable }: { results: FanoutResults; hasTable: boolean }) {
  const { question, fanout, delivery } = results
  const { paint } = useTheme()
  const { reach, messages, byRound } = delivery
  const metrics = {
    'P(all reached)': formatProbability(reach.pAll),
    'P(some missed)': formatSmallProbability(reach.pMiss),
    'Mean messages': formatMetric(Math.round(messages)),
  }
  const head = ['round', 'mean reached']
  const reached = byRound.map(({ missed }) => (question.nodes - missed).toFixed(1))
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
