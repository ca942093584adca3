import { Box, Text } from 'ink'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { GossipRun } from '../../../demos/fanout/gossip-run.ts'
import {
  buildGossipFrame,
  describeGossipOutcome,
  describeGossipRule,
  formatGossipTitle,
  renderGossipRun,
} from '../../../render/fanout/gossip-text.ts'
import { describeFrame } from '../../../render/pictures/table/frame-text.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { getSlideIndex, isAtEnd } from '../../../render/viewer/playback.ts'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { getOpenAnswer } from '../task/state.ts'
import { createGossipLoader, createRoundTicker } from './effects.ts'
import { getGossipKeymap } from './keys.ts'
import { type GossipState, gossipSlot, pushGossip } from './state.ts'

export const gossipScreen = defineScreen(gossipSlot, {
  View: GossipScreen,
  getKeymap: getGossipKeymap,
  opensOn: {
    'open-gossip': ({ nodes, fanout, loss }, { dispatch }) =>
      dispatch(pushGossip({ gossip: { nodes, fanout, loss } })),
  },
  effects: [createGossipLoader, createRoundTicker],
})

/** The rule, a blank line, the headline and the headings. A narrow window has one more, which still keeps the round in view. */
const linesAboveRounds = 5

function GossipScreen({ screen: { playback }, state }: ScreenProps<GossipState>) {
  const { symbols } = useTheme()
  if (playback === undefined)
    return (
      <Screen title="Push gossip">
        <Text> Running the simulation{symbols.ellipsis}</Text>
      </Screen>
    )
  const { gossipRun } = playback
  const round = getSlideIndex(playback)
  const hasEnded = isAtEnd(playback)
  const answer =
    hasEnded && gossipRun.seed === defaultSeed
      ? getOpenAnswer(state, { kind: 'gossip', ...gossipRun.gossip })
      : undefined
  const focusRow = hasEnded ? Infinity : linesAboveRounds + round
  return (
    <Screen title={formatGossipTitle(gossipRun)}>
      <Box flexDirection="column" flexGrow={1} flexBasis={0} paddingX={1}>
        {state.isScreenReader ? (
          <Text>
            {describeScreen(gossipRun, round)}
            {answer && `\nAnswer to the prediction: ${answer.text}`}
          </Text>
        ) : (
          <ScrollText
            focusRow={focusRow}
            render={(style) => [...renderGossipRun(gossipRun, round, style), ...renderAnswer(answer, style)]}
          />
        )}
      </Box>
    </Screen>
  )
}

function describeScreen(gossipRun: GossipRun, round: number): string {
  const table = describeFrame(buildGossipFrame(gossipRun, round))
  return [describeGossipRule(gossipRun), table, ...describeGossipOutcome(gossipRun)].join(' ')
}
