import { isDeepStrictEqual } from 'node:util'
import { Box, Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { capitalize, formatDuration, formatTimestamp } from '../../../common/format.ts'
import { fastClockNode } from '../../../demos/lww/config.ts'
import { findDroppedItems } from '../../../demos/lww/scenes.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { formatTable } from '../../../render/format/table.ts'
import { measureWidth, sanitize } from '../../../render/format/text.ts'
import { formatCarts, formatReplicaStates, modes, strategyNames } from '../../../render/lww/format.ts'
import { renderReplicas } from '../../../render/lww/replicas.ts'
import { describeRaceScene } from '../../../render/lww/scenes.ts'
import { renderRaceResult } from '../../../render/lww/summary.ts'
import { renderRaceTimeline } from '../../../render/lww/timeline.ts'
import { getSlideIndex } from '../../../render/viewer/playback.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Plot } from '../../kit/components/plot.tsx'
import { Screen, StatusLine } from '../../kit/components/screen.tsx'
import { ScrollText, ScrollView } from '../../kit/components/scroll-view.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { createRaceLoader, createRaceTicker } from './effects.ts'
import { getLwwKeymap } from './keys.ts'
import { isLoading, type LoadedRace, type LwwState, lwwSlot } from './state.ts'

export const lwwScreen = defineScreen(lwwSlot, {
  View: LwwScreen,
  getKeymap: getLwwKeymap,
  effects: [createRaceTicker, createRaceLoader],
})

type SceneProps = { race: LoadedRace; sceneIndex: number }

/** Steps through the same concurrent writes under last writer wins and version vectors. */
function LwwScreen({ screen: lww }: ScreenProps<LwwState>) {
  const { paint, symbols } = useTheme()
  const { columns } = useWindowSize()
  const { config, race, error, playback } = lww
  const skew = formatDuration(config.skewMs)
  const clock = columns < 60 ? `skew ${skew}` : `${fastClockNode(config)}'s clock is ${skew} ahead`
  const status = isLoading(lww)
    ? `Simulating${symbols.ellipsis}`
    : `${clock}${symbols.separator}seed ${config.seed}`
  return (
    <Screen title="The lost write" status={status}>
      {race && !error ? (
        <Scene race={race} sceneIndex={getSlideIndex(playback)} />
      ) : (
        <Pane>
          <ScrollView>
            <Text>{error ? paint('bad', sanitize(error)) : status}</Text>
          </ScrollView>
        </Pane>
      )}
    </Screen>
  )
}

function Scene({ race, sceneIndex }: SceneProps) {
  const { paint } = useTheme()
  const { columns, rows } = useWindowSize()
  const isScreenReader = useIsScreenReaderEnabled()
  const { demo, scenes } = race
  const scene = scenes[sceneIndex]
  if (scene === undefined) return null
  const event = sanitize(describeRaceScene(scene, demo).event)
  const isEnd = scene.kind === 'end'
  const hasTimeline = rows >= 22 && !isScreenReader
  const isLarge = hasTimeline && columns >= 100 && rows >= 38
  const renderOutcome = (style: RenderOptions) =>
    modes.flatMap((mode) => ['', ...renderRaceResult(demo, mode, style)]).slice(1)
  const renderBothStores = (style: RenderOptions) =>
    modes.flatMap((mode) => [
      paint('title', capitalize(strategyNames[mode])),
      ...renderReplicas(demo, scene, mode, style),
    ])
  return (
    <>
      <StatusLine left={paint('strong', `Step ${sceneIndex + 1}/${scenes.length}: ${event}`)} />
      {hasTimeline && (
        <Pane title="Timeline" height={columns < 80 ? 11 : 9} isFocused>
          <Plot draw={(canvas) => renderRaceTimeline(race, scene, canvas)} />
        </Pane>
      )}
      <Box key={sceneIndex} flexGrow={1} flexBasis={0}>
        {isEnd || columns < 72 || isScreenReader ? (
          <Pane title={isEnd ? 'Outcome' : 'Replicas'}>
            <ScrollText render={isEnd ? renderOutcome : renderBothStores} />
          </Pane>
        ) : (
          modes.map((mode) => (
            <Pane key={mode} title={capitalize(strategyNames[mode])}>
              <ScrollText render={(style) => renderReplicas(demo, scene, mode, style)} />
            </Pane>
          ))
        )}
      </Box>
      {isLarge && <HistoryPane race={race} sceneIndex={sceneIndex} />}
    </>
  )
}

/** Lists every event, but hides the effects of those still to come. */
function HistoryPane({ race: { demo, scenes }, sceneIndex }: SceneProps) {
  const { paint, symbols } = useTheme()
  const rows = scenes.slice(0, -1).map((scene, index) => {
    const states = modes.map((mode) => {
      const { length } = findDroppedItems(demo, scene, mode)
      // There's only room for the replica that the scene changes.
      const changed = Object.entries(scene.after[mode]).filter(
        ([node, carts]) => !isDeepStrictEqual(carts, scene.before[mode][node]),
      )
      const state =
        scene.kind === 'read'
          ? formatReplicaStates(scene.after[mode])
          : changed.map(([node, carts]) => `${node}: ${formatCarts(carts)}`).join(', ')
      return length === 0 ? state : `${state}  ${symbols.failed} ${length} lost`
    })
    const time = `${index === sceneIndex ? symbols.pointer : ' '} ${formatTimestamp(scene.at)}`
    const event = sanitize(describeRaceScene(scene, demo).event)
    if (index > sceneIndex) return [paint('quiet', time), paint('quiet', event)]
    const cells = [time, event, ...states.map(sanitize)]
    return index === sceneIndex ? cells.map((cell) => paint('title', cell)) : cells
  })
  const head = historyHeadings.map((heading) => paint('strong', heading))
  return (
    <Pane title="History" fitsContent>
      <Lines lines={formatTable([head, ...rows], { measure: measureWidth, widths: historyWidths })} />
    </Pane>
  )
}

const historyHeadings = ['  true time', 'event', strategyNames.lww, strategyNames.vv]
/** Fixed for the columns whose cells change over time, so that the table doesn't shift. */
const historyWidths = [undefined, 28, 24]
