import { Box, Text, useIsScreenReaderEnabled, useWindowSize } from 'ink'
import { useMemo } from 'react'
import { getQuestion } from '../../../course/study/sitting.ts'
import { hardWrap, wrap } from '../../../render/format/text.ts'
import {
  describeRatings,
  nameNextSitting,
  nameRevisit,
  renderFollowUp,
  renderSittingStage,
} from '../../../render/study/interview-text.ts'
import type { StudyRenderOptions } from '../../../render/study/study-entries.ts'
import { Pane, paneMargin } from '../../kit/components/pane.tsx'
import { Screen } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { ChoiceList } from '../../kit/components/select-list.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useMarkdown } from '../../kit/hooks/use-markdown.ts'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { openPractice } from './effects.ts'
import { getPracticeKeymap } from './keys.ts'
import { listSummaryChoices, type PracticeState, practiceSlot, type SummaryChoice } from './state.ts'

export const practiceScreen = defineScreen(practiceSlot, {
  View: PracticeScreen,
  getKeymap: getPracticeKeymap,
  opensOn: { practice: openPractice },
})

function PracticeScreen({ screen: practice }: ScreenProps<PracticeState>) {
  const { sitting } = practice
  return (
    <Screen title="Interview practice">
      {sitting.stage.kind === 'summary' ? <Summary practice={practice} /> : <Card practice={practice} />}
    </Screen>
  )
}

function Card({ practice }: { practice: PracticeState }) {
  const { index, questions, stage } = practice.sitting
  const render = useMarkdown()
  const theme = useTheme()
  const width = useWindowSize().columns - paneMargin
  const lines = useMemo(
    () =>
      renderCard(practice, { ...theme, width, render, hideCommandHints: true }).flatMap((line) =>
        hardWrap(line, width),
      ),
    [practice, theme, width, render],
  )
  const isScreenReader = useIsScreenReaderEnabled()
  const hasCursor = stage.kind === 'key-points'
  return (
    <Pane title={`${index + 1} of ${questions.length} in this sitting`} isFocused>
      {isScreenReader ? (
        <Text>{lines.join('\n')}</Text>
      ) : (
        <ScrollText
          render={() => lines}
          resetKey={`${index} ${stage.kind}`}
          focusRow={hasCursor ? lines.findIndex((line) => line.startsWith(theme.symbols.pointer)) : undefined}
          hasPageKeys={hasCursor}
        />
      )}
    </Pane>
  )
}

/** A screen has no scrollback, so each stage repeats the question that it's about. */
function renderCard({ sitting, selected }: PracticeState, style: StudyRenderOptions): string[] {
  const { stage } = sitting
  const question = getQuestion(sitting)
  const header = [...wrap(question.question, style.width).map((line) => style.paint('title', line)), '']
  const lines = renderSittingStage(sitting, style, selected)
  const { up, down } = style.symbols.arrows
  const instruct = (text: string) => ['', ...wrap(text, style.width)]
  switch (stage.kind) {
    case 'question':
      return [...lines, ...instruct('Answer aloud, then press enter.')]
    case 'key-points':
      return [
        ...header,
        ...lines,
        ...instruct(`Tick each with its number, or with ${up} ${down} and space. Then press enter.`),
      ]
    case 'follow-up':
      return [...header, ...lines, ...instruct('Answer aloud, then press enter.')]
    case 'follow-up-answer':
      return [...header, ...renderFollowUp(question, stage.followUp, style), '', ...lines]
    case 'model-answer':
    case 'full-answer':
    case 'summary':
      return [...header, ...lines]
  }
}

function nameChoice(choice: SummaryChoice): string {
  switch (choice.kind) {
    case 'more':
      return `Practice ${nameNextSitting(choice.sitting)}`
    case 'revisit':
      return nameRevisit(choice.revisit)
  }
}

function nameChoices([first, second]: SummaryChoice[]): string {
  if (first?.kind === 'revisit') return 'To revisit'
  return second ? 'Continue, or revisit what you missed' : 'Continue'
}

function Summary({ practice }: { practice: PracticeState }) {
  const choices = listSummaryChoices(practice)
  return (
    <>
      <Box padding={1} flexShrink={0}>
        <Text>{describeRatings(practice.sitting)}</Text>
      </Box>
      {choices.length > 0 && (
        <Pane title={nameChoices(choices)} isFocused>
          <ChoiceList
            items={choices.map((choice) => ` ${nameChoice(choice)}`)}
            selected={practice.selected}
          />
        </Pane>
      )}
    </>
  )
}
