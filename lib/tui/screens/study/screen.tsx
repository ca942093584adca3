import { Box, Text } from 'ink'
import { useCallback } from 'react'
import type { Language } from '../../../common/language.ts'
import { getQuestionStatus, type PracticeHistory } from '../../../course/study/practice-order.ts'
import type { PredictionAnswer } from '../../../course/track/find-answer.ts'
import type { Subtrack } from '../../../course/track/task.ts'
import type { Comparison } from '../../../demos/compare/comparison.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { hardWrap, sanitize, wrap } from '../../../render/format/text.ts'
import {
  formatComparisonProgress,
  renderComparison,
  renderComparisonIntro,
} from '../../../render/pictures/comparison/comparison-text.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { renderQuestion } from '../../../render/study/interview-text.ts'
import { renderCauseAndFix, renderMistake } from '../../../render/study/mistake-text.ts'
import {
  renderConcept,
  renderPrerequisite,
  renderReading,
  type StudyRenderOptions,
} from '../../../render/study/study-entries.ts'
import { renderTaskOrder } from '../../../render/study/task-order-text.ts'
import { Pane } from '../../kit/components/pane.tsx'
import { Screen, Tabs } from '../../kit/components/screen.tsx'
import { ScrollText } from '../../kit/components/scroll-view.tsx'
import { type ListRow, SearchField, SelectList } from '../../kit/components/select-list.tsx'
import { defineScreen, type ScreenProps } from '../../kit/define-screen.tsx'
import { useMarkdown } from '../../kit/hooks/use-markdown.ts'
import { useTheme } from '../../kit/hooks/use-theme.ts'
import { getOpenAnswer } from '../task/state.ts'
import { trackSlot } from '../track/state.ts'
import { createComparisonLoader, loadStudy, openComparison } from './effects.ts'
import { getTitle, isComparison, isQuestion, isTopMistake, type StudyItem } from './items.ts'
import { getStudyKeymap } from './keys.ts'
import { getStudyList, type Measurement, type StudyState, studySlot, studyTabs } from './state.ts'

export const studyScreen = defineScreen(studySlot, {
  View: StudyScreen,
  getKeymap: getStudyKeymap,
  effects: [createComparisonLoader],
  opensOn: { study: loadStudy, 'open-comparison': openComparison },
})

const labels = {
  interview: { list: 'Interview', item: 'Question' },
  mistakes: { list: 'Mistakes', item: 'Mistake' },
  concepts: { list: 'Concepts', item: 'Concept' },
  comparisons: { list: 'Comparisons', item: 'Comparison' },
  reading: { list: 'Reading', item: 'Source' },
  prerequisites: { list: 'Prerequisites', item: 'Topic' },
}

/** Replaces the preview of a mistake's cause, which would give its challenge away. */
const formatChallengeOffer = (language: Language): string =>
  `Press a to read a ${language === 'go' ? 'TypeScript ' : ''}program with this mistake, and make it fail yourself. Or press enter for the cause and the fix.`

function StudyScreen({ screen: study, state }: ScreenProps<StudyState>) {
  const { size, isScreenReader } = state
  const { tab, focus, query, task, measurement, history } = study
  const { items, index } = getStudyList(study)
  const item = items[index]
  const isOpen = focus === 'reader'
  const answer =
    measurement?.kind === 'designs'
      ? getOpenAnswer(state, { kind: 'comparison', slug: measurement.result.slug })
      : undefined
  // Questions are long, so their list gets the full width.
  const isQuiz = tab === 'interview'
  const isSideBySide = size.columns >= 110 && !isQuiz && !isScreenReader
  const isCramped = !isSideBySide && size.rows < 36
  // The tables of a comparison get the whole screen.
  const isExpanded = isOpen && (tab === 'comparisons' || isScreenReader || isCramped)
  const isPreviewShort = !isOpen && !isScreenReader && isCramped
  const showsReader = isOpen || isScreenReader || size.rows >= 20
  return (
    <Screen title="Study" status={task === undefined ? 'all tasks' : `task ${task} only`}>
      <Tabs names={studyTabs.map((name) => labels[name].list)} selected={labels[tab].list} />
      <Box flexGrow={1} flexDirection={isSideBySide ? 'row' : 'column'}>
        {!isExpanded && (
          <Pane
            title={isQuiz ? countStatuses(items, history) : labels[tab].list}
            isFocused={!isOpen}
            {...(isSideBySide && item && { width: '45%' })}
            {...(!isSideBySide && isOpen && { height: 9 })}
          >
            {(focus === 'search' || query.text !== '') && (
              <SearchField query={query} isFocused={focus === 'search'} />
            )}
            {!item && (
              <Text>
                {query.text ? 'No matches. Press esc to clear the search.' : `Task ${task} has none.`}
              </Text>
            )}
            {!isScreenReader && <ItemList study={study} parts={trackSlot.find(state)?.subtracks ?? []} />}
          </Pane>
        )}
        {item && showsReader && (
          <Pane
            title={`${labels[tab].item} ${formatPosition(item, items, study)}`}
            isFocused={isOpen}
            {...(isQuiz && { height: 6 })}
          >
            {'fix' in item && (isPreviewShort || (item.hasChallenge && !isOpen)) ? (
              <ScrollText
                render={(style) =>
                  item.hasChallenge
                    ? wrap(formatChallengeOffer(item.language), style.width)
                    : renderCauseAndFix(item, style)
                }
              />
            ) : (
              <Reader
                item={item}
                isOpen={isOpen}
                measurement={measurement}
                answer={answer}
                history={history}
              />
            )}
          </Pane>
        )}
      </Box>
    </Screen>
  )
}

/** A question keeps the number that `interview` gives it, however the list is filtered. */
function formatPosition(item: StudyItem, items: StudyItem[], { texts }: StudyState): string {
  if (isQuestion(item)) return `${item.number} of ${texts.interview.length}`
  return `${items.indexOf(item) + 1} of ${items.length}`
}

function countStatuses(items: StudyItem[], history: PracticeHistory): string {
  const statuses = items.filter(isQuestion).map((question) => getQuestionStatus(question, history))
  return ['missed', 'unrated', 'known']
    .map((status) => `${statuses.filter((other) => other === status).length} ${status}`)
    .join(', ')
}

/** Groups the questions by part, unless they're one task's, and sets the top mistakes apart from the rest. */
function listHeadings(items: StudyItem[], { task }: StudyState, parts: Subtrack[]): (string | undefined)[] {
  if (items.some(isTopMistake))
    return items.map((item) => (isTopMistake(item) ? 'Top five' : 'Other mistakes'))
  if (task !== undefined) return []
  return items
    .filter(isQuestion)
    .map(({ tasks }) => parts.find(({ number }) => tasks[0]?.startsWith(`${number}.`))?.title)
}

function ItemList({ study, parts }: { study: StudyState; parts: Subtrack[] }) {
  const { items, index } = getStudyList(study)
  const { paint, symbols } = useTheme()
  const glyphs = {
    missed: paint('bad', symbols.failed),
    unrated: paint('quiet', symbols.empty),
    known: paint('good', symbols.passed),
  }
  const headings = listHeadings(items, study, parts)
  const rows = items.flatMap((item, position): ListRow[] => {
    const glyph = isQuestion(item) ? ` ${glyphs[getQuestionStatus(item, study.history)]}` : ''
    const row = `${glyph} ${getTitle(item, study.task)}`
    const heading = headings[position]
    return heading && heading !== headings[position - 1] ? [{ heading }, row] : [row]
  })
  return <SelectList items={rows} selected={index} />
}

type ReaderProps = {
  item: StudyItem
  isOpen: boolean
  measurement: Measurement | undefined
  answer: PredictionAnswer | undefined
  history: PracticeHistory
}

function Reader({ item, isOpen, measurement, answer, history }: ReaderProps) {
  const render = useMarkdown()
  const renderLines = useCallback(
    (options: RenderOptions) => {
      const style = { ...options, render, hideCommandHints: true }
      const lines = isComparison(item)
        ? renderComparisonItem(item, { isOpen, measurement, answer }, style)
        : renderItem(item, history, style)
      return lines.flatMap((line) => hardWrap(line, style.width))
    },
    [item, isOpen, measurement, answer, history, render],
  )
  return <ScrollText render={renderLines} resetKey={`${getTitle(item)} ${isOpen}`} />
}

function renderItem(
  item: Exclude<StudyItem, Comparison>,
  history: PracticeHistory,
  style: StudyRenderOptions,
): string[] {
  if ('introduction' in item) return wrap(item.introduction, style.width)
  if ('slug' in item) return renderMistake(item, style)
  if ('term' in item) return renderConcept(item, style)
  if ('by' in item) return renderReading(item, style)
  if ('order' in item) return renderTaskOrder(item.order, style)
  if (isQuestion(item)) return renderQuestion(item, style, getQuestionStatus(item, history))
  return renderPrerequisite(item, style)
}

type ComparisonView = Pick<ReaderProps, 'isOpen' | 'measurement' | 'answer'>

/** Describes a comparison until it has run, and then shows its results. */
function renderComparisonItem(
  item: Comparison,
  { isOpen, measurement, answer }: ComparisonView,
  style: RenderOptions,
): string[] {
  const { width, paint, symbols } = style
  const intro = renderComparisonIntro(item, style)
  const renderStatus = (text: string) => [...intro, '', ...wrap(text, width)]
  if (!isOpen) return intro
  switch (measurement?.kind) {
    case undefined:
      return renderStatus(`Running the programs${symbols.ellipsis} Press esc to cancel.`)
    case 'running':
      return renderStatus(`${formatComparisonProgress(measurement.progress)} Press esc to cancel.`)
    case 'error':
      return renderStatus(paint('bad', sanitize(measurement.message)))
    case 'designs':
      return renderComparison(measurement.result, style, renderAnswer(answer, style))
  }
}
