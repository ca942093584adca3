import { Box } from 'ink'
import { useCallback } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap, sanitize } from '../../../render/format/text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import type { SolutionSources } from '../../kit/store/services.ts'
import { getOpenTask } from '../task/state.ts'
import { getSolutionKeymap } from './keys.ts'
import { solutionSlot } from './state.ts'

export const solutionScreen = defineScreen(solutionSlot, {
  View: SolutionScreen,
  getKeymap: (_, state) => getSolutionKeymap(getOpenTask(state), state),
})

function SolutionScreen({ screen: sources, state }: ScreenProps<SolutionSources>) {
  const { number, title } = getOpenTask(state).task
  const isSplit = state.size.columns >= 120 && !state.isScreenReader
  return (
    <Screen title={`${number} ${title}`}>
      <Box flexGrow={1} flexBasis={0}>
        {isSplit && <SourcePane title="Your program" source={sources.own} />}
        <SourcePane title="Reference solution" source={sources.model} />
      </Box>
    </Screen>
  )
}

function SourcePane({ title, source }: { title: string; source: string }) {
  const render = useCallback(
    ({ width, paint }: RenderOptions) =>
      sanitize(source)
        .trimEnd()
        .split('\n')
        .flatMap((line, index) =>
          hardWrap(line, width - 4).map(
            (part, row) => `${paint('quiet', String(row === 0 ? index + 1 : '').padStart(3))} ${part}`,
          ),
        ),
    [source],
  )
  return (
    <Pane title={title} isFocused>
      <ScrollText render={render} />
    </Pane>
  )
}
