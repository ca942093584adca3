import type { ReactNode } from 'react'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen } from '../../kit/define-screen.tsx'
import { type Theme, useTheme } from '../../kit/hooks/use-theme.ts'
import type { RaceCheckState } from '../../kit/store/race-check.ts'
import type { AppState } from '../../kit/store/state.ts'
import { getOpenTask } from '../task/state.ts'
import { createRaceEffects, createRaceTicker } from './effects.ts'
import { getRacesKeymap } from './keys.ts'
import { racesSlot } from './state.ts'
import { renderRaceCheck } from './text.ts'

export const racesScreen = defineScreen(racesSlot, {
  View: RacesScreen,
  getKeymap: (_, state) => getRacesKeymap(state),
  effects: [createRaceEffects, createRaceTicker],
})

function RacesScreen({ state }: { state: AppState }): ReactNode {
  const theme = useTheme()
  const { task, file, raceCheck } = getOpenTask(state)
  if (raceCheck === undefined) throw new Error(`The races of ${task.number} are open without a check.`)
  return (
    <Screen title={`${task.number} ${task.title}`} status={formatProgress(raceCheck, theme)}>
      <Pane title="Data races" isFocused>
        <ScrollText render={(style) => renderRaceCheck(raceCheck, file, style)} />
      </Pane>
    </Screen>
  )
}

function formatProgress({ status }: RaceCheckState, { paint, symbols }: Theme): string {
  if (status.kind !== 'checking') return ''
  const seconds = Math.round(status.elapsedMs / 1000)
  return paint('accent', `checking${symbols.ellipsis}${seconds > 0 ? ` ${seconds} s` : ''}`)
}
