import { Box, Text } from 'ink'
import type { ReactNode } from 'react'
import { renderLargeFanout } from '../../text/epidemic/large-fanout.ts'
import { formatPercentage } from '../../text/epidemic/probability.ts'
import { renderTable } from '../../text/simple-table.ts'
import { unicodeSymbols } from '../../text/symbols.ts'
import { formatMetric } from '../../text/text.ts'
import { Lines } from '../components/lines.tsx'
import { Pane } from '../components/pane.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { simulateRun } from './results.ts'
import { type FanoutState, fields } from './state.ts'

export function AnswerPane({ fanout, children }: { fanout: number | null; children: ReactNode }) {
  const { paint, symbols } = useTheme()
  const banner = fanout !== null && symbols === unicodeSymbols && renderLargeFanout(fanout)
  return (
    <Pane title="Answer" fitsContent>
      <Box columnGap={3} paddingX={1}>
        {banner && <Lines lines={banner.map((line) => paint('good', line))} />}
        <Box flexDirection="column" flexGrow={1} flexBasis={0}>
          {children}
        </Box>
      </Box>
    </Pane>
  )
}

export function InputsPane({ settings, field: selected }: FanoutState) {
  const { paint, symbols } = useTheme()
  const inputs = {
    nodes: ['Nodes (N)', formatMetric(settings.nodes)],
    rounds: ['Rounds (R)', settings.rounds],
    loss: ['Message loss', `${formatMetric(settings.loss * 100)}%`],
    model: ['Nodes send', settings.model === 'forever' ? 'every round' : 'once'],
    fanout: ['Try a fanout (K)', settings.fanout],
  }
  return (
    <Pane title="Inputs" fitsContent isFocused>
      {fields.map((field) => {
        const [label, value] = inputs[field]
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

/** The expected outcome for the learner's fanout, next to one simulated run. */
export function TrialPane({ fanout, showsRounds }: { fanout: FanoutState; showsRounds: boolean }) {
  const { settings, results, sampleSeed } = fanout
  const { paint, symbols } = useTheme()
  const { reach, messages, byRound } = results.delivery
  const isEnough = settings.fanout >= (results.answer.minFanout ?? settings.nodes)
  const target = formatPercentage(results.question.target)
  const sample = simulateRun(settings, sampleSeed)
  const metrics = {
    'P(all reached)': formatPercentage(reach.pAll),
    'Mean coverage': formatPercentage(1 - reach.missed / settings.nodes),
    Messages: formatMetric(Math.round(messages)),
  }
  const head = ['round', 'expected', `run ${sampleSeed}`]
  const rows = byRound.map(({ missed }, round) => [
    `${round}`,
    (settings.nodes - missed).toFixed(1),
    `${sample[round] ?? sample.at(-1)}`,
  ])
  return (
    <Pane title={`With K = ${settings.fanout}`}>
      <ScrollView>
        <Text>
          {isEnough
            ? paint('good', `${symbols.passed} Meets the ${target} target`)
            : paint('bad', `${symbols.failed} Misses the ${target} target`)}
        </Text>
        {Object.entries(metrics).map(([label, value]) => (
          <Box key={label} justifyContent="space-between" flexWrap="wrap" columnGap={1}>
            <Text>{label}</Text>
            <Text>{paint('strong', value)}</Text>
          </Box>
        ))}
        <Box flexDirection="column" marginTop={1}>
          <Text>Nodes reached by round</Text>
          {showsRounds ? (
            <Lines lines={renderTable({ head, rows }, Infinity, paint)} />
          ) : (
            <Text>
              Run {sampleSeed}: {sample.join(', ')}
            </Text>
          )}
        </Box>
      </ScrollView>
    </Pane>
  )
}
