import { basename } from 'node:path'
import { Box } from 'ink'
import { useCallback } from 'react'
import { getLanguage, type Language } from '../../../common/language.ts'
import { highlightCode } from '../../../render/format/highlight.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap, measureWidth, sanitize } from '../../../render/format/text.ts'
import { renderTaskHeading } from '../../../render/print/task-overview.ts'
import { formatDesignRows, labelDesign } from '../../../render/wording/design-rows.ts'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { ChoiceList } from '../../kit/components/select-list.tsx'
import { Lines } from '../../kit/components/text.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { getOpenTask } from '../task/state.ts'
import { getSolutionKeymap } from './keys.ts'
import { type SolutionState, solutionSlot } from './state.ts'

export const solutionScreen = defineScreen(solutionSlot, {
  View: SolutionScreen,
  getKeymap: (solution, state) => getSolutionKeymap(solution, getOpenTask(state), state),
})

/** A shorter window lists only the selected design, to leave room for its code. */
const minListRows = 20
/** Solutions are written for this width. */
const codeWidth = 80
const gap = 2

function SolutionScreen({ screen: { own, designs, index }, state }: ScreenProps<SolutionState>) {
  const design = designs[index] ?? designs[0]
  // The first design is in the learner's language.
  const language = getLanguage(designs[0].file)
  const { number, title } = getOpenTask(state).task
  const { columns } = state.size
  const isSplit = columns >= 2 * codeWidth + gap && !state.isScreenReader
  return (
    <Screen title={`${number} ${title}`}>
      <Box height={state.size.rows >= minListRows ? designs.length : 2} flexShrink={0} paddingX={1}>
        <ChoiceList items={formatDesignRows(designs)} selected={index} />
      </Box>
      <Box flexGrow={1} flexBasis={0} columnGap={gap}>
        {isSplit && (
          <SourcePane
            title="Your program"
            source={own}
            language={language}
            width={columns - gap - codeWidth}
          />
        )}
        <SourcePane
          title={labelDesign(basename(design.file), design, language)}
          source={design.source}
          language={getLanguage(design.file)}
          width={isSplit ? codeWidth : columns}
        />
      </Box>
    </Screen>
  )
}

type SourcePaneProps = { title: string; source: string; language: Language; width: number }

/** A border or line numbers would make the code wrap in an 80-column window. */
function SourcePane({ title, source, language, width }: SourcePaneProps) {
  const theme = useTheme()
  const render = useCallback(
    ({ width, paint }: RenderOptions) =>
      highlightCode(sanitize(source).trimEnd(), language, paint)
        .split('\n')
        .flatMap((line) => (measureWidth(line) > width ? hardWrap(line, width) : line)),
    [source, language],
  )
  return (
    <Box flexDirection="column" width={width}>
      <Lines lines={[renderTaskHeading(title, { ...theme, width })]} />
      <ScrollText render={render} resetKey={title} />
    </Box>
  )
}
