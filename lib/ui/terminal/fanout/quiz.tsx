import { Box, Text } from 'ink'
import { useState } from 'react'
import { computeReachCurves } from '../../../theory/reach-curves.ts'
import {
  formatQuizAnswer,
  formatQuizQuestion,
  listQuizChoices,
  logScalingExplanation,
} from '../../text/epidemic/fanout-quiz.ts'
import { renderReachChart } from '../../text/epidemic/reach-chart.ts'
import { Pane } from '../components/pane.tsx'
import { Paragraph } from '../components/paragraph.tsx'
import { Plot } from '../components/plot.tsx'
import { ScrollView } from '../components/scroll-view.tsx'
import { useTheme } from '../hooks/use-theme.ts'
import { useWindowSize } from '../hooks/use-window-size.ts'
import type { FanoutState } from './state.ts'

/** Asks how fanout scales with cluster size. Only the smallest cluster is plotted until the learner answers. */
export function Quiz({ guess, axis }: FanoutState) {
  const { paint } = useTheme()
  const { columns, rows } = useWindowSize()
  const [curves] = useState(() => computeReachCurves())
  const choices = listQuizChoices(curves)
  const chosen = guess === undefined ? undefined : choices[guess]
  const answer = chosen && (axis === 'K' ? formatQuizAnswer(curves, chosen) : logScalingExplanation)
  const content = (
    <>
      <Paragraph>{paint('strong', answer || formatQuizQuestion(curves))}</Paragraph>
      {!answer && (
        <Box marginTop={1} columnGap={4} flexWrap="wrap">
          {choices.map((choice, index) => (
            <Text key={choice}>
              {paint('title', `[${index + 1}]`)} K = {choice}
            </Text>
          ))}
        </Box>
      )}
    </>
  )
  if (rows < 20 || columns < 60)
    return (
      <Pane>
        <ScrollView>{content}</ScrollView>
      </Pane>
    )
  return (
    <>
      <Pane title="How does fanout scale?" fitsContent isFocused>
        {content}
      </Pane>
      <Pane title="Probability of reaching all nodes" aria-hidden>
        <Plot draw={(canvas) => renderReachChart(answer ? curves : curves.slice(0, 1), axis, canvas)} />
      </Pane>
    </>
  )
}
