import { basename } from 'node:path'
import { Box } from 'ink'
import { useCallback } from 'react'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap, sanitize } from '../../../render/format/text.ts'
import { formatDesignRows } from '../../../render/wording/design-rows.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { ChoiceList } from '../../kit/components/select-list.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { getOpenTask } from '../task/state.ts'
import { getSolutionKeymap } from './keys.ts'
import { type SolutionState, solutionSlot } from './state.ts'

export const solutionScreen = defineScreen(solutionSlot, {
  View: SolutionScreen,
  getKeymap: (solution, state) => getSolutionKeymap(solution, getOpenTask(state), state),
})

/** A shorter window lists only the selected design, to leave room for its code. */
const minListRows = 20

function SolutionScreen({ screen: { own, designs, index }, state }: ScreenProps<SolutionState>) {
  const { file, source } = designs[index] ?? designs[0]
  const { number, title } = getOpenTask(state).task
  const isSplit = state.size.columns >= 120 && !state.isScreenReader
  return (
    <Screen title={`${number} ${title}`}>
      <Box height={state.size.rows >= minListRows ? designs.length : 2} flexShrink={0} paddingX={1}>
        <ChoiceList items={formatDesignRows(designs)} selected={index} />
      </Box>
      <Box flexGrow={1} flexBasis={0}>
        {isSplit && <SourcePane title="Your program" source={own} />}
        <SourcePane title={basename(file)} source={source} />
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
      <ScrollText render={render} resetKey={title} />
    </Pane>
  )
}
