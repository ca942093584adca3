import { Box, Text } from 'ink'
import { useCallback } from 'react'
import type { RenderOptions } from '../../text/render-options.ts'
import { renderConcept } from '../../text/study/concept-text.ts'
import { renderMistake } from '../../text/study/mistake-text.ts'
import { renderPrerequisite } from '../../text/study/prerequisite-text.ts'
import { renderQuestion, renderQuestionWithAnswer } from '../../text/study/question-text.ts'
import { renderReading } from '../../text/study/reading-text.ts'
import type { StudyRenderOptions } from '../../text/study/sections.ts'
import { renderTaskOrder } from '../../text/study/task-order-text.ts'
import { hardWrap } from '../../text/text.ts'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { SearchField, SelectList } from '../components/select-list.tsx'
import { Tabs } from '../components/tabs.tsx'
import { useMarkdown } from '../hooks/use-markdown.ts'
import type { AppState } from '../state.ts'
import { getTitle, type StudyItem } from './items.ts'
import { getStudyList, studyTabs } from './state.ts'

const labels = {
  interview: { list: 'Interview', item: 'Question' },
  mistakes: { list: 'Mistakes', item: 'Mistake' },
  concepts: { list: 'Concepts', item: 'Concept' },
  reading: { list: 'Reading', item: 'Source' },
  prerequisites: { list: 'Prerequisites', item: 'Topic' },
}

export function StudyScreen({ state: { study, size, isScreenReader } }: { state: AppState }) {
  if (!study) return null
  const { tab, focus, query, task } = study
  const { items, index } = getStudyList(study)
  const item = items[index]
  const isOpen = focus === 'reader'
  // Questions are long, so their list gets the full width.
  const isQuiz = tab === 'interview'
  const isSideBySide = size.columns >= 110 && !isQuiz && !isScreenReader
  return (
    <Screen title="Study" status={task === undefined ? 'all tasks' : `task ${task} only`}>
      <Tabs names={studyTabs.map((name) => labels[name].list)} selected={labels[tab].list} />
      <Box flexGrow={1} flexDirection={isSideBySide ? 'row' : 'column'}>
        {(isSideBySide || !isOpen || (size.rows >= 36 && !isScreenReader)) && (
          <Pane
            title={labels[tab].list}
            isFocused={!isOpen}
            {...(isSideBySide && item && { width: '45%' })}
            {...(!isSideBySide && isOpen && { height: 9 })}
          >
            {(focus === 'search' || query !== '') && (
              <SearchField query={query} isFocused={focus === 'search'} />
            )}
            {!item && (
              <Text>No matches. Press {query ? 'esc to clear the search' : ': to include all tasks'}.</Text>
            )}
            {!isScreenReader && (
              <SelectList items={items.map((other) => ` ${getTitle(other)}`)} selected={index} />
            )}
          </Pane>
        )}
        {item && (isOpen || isScreenReader || size.rows >= 20) && (
          <Pane
            title={`${labels[tab].item} ${index + 1} of ${items.length}`}
            isFocused={isOpen}
            {...(isQuiz && !isOpen && { height: 8 })}
          >
            <Reader item={item} isOpen={isOpen} />
          </Pane>
        )}
      </Box>
    </Screen>
  )
}

function Reader({ item, isOpen }: { item: StudyItem; isOpen: boolean }) {
  const render = useMarkdown()
  const renderLines = useCallback(
    (style: RenderOptions) =>
      renderItem(item, isOpen, { ...style, render, hideCommandHints: true }).flatMap((line) =>
        hardWrap(line, style.width),
      ),
    [item, isOpen, render],
  )
  return <ScrollText render={renderLines} resetKey={`${getTitle(item)} ${isOpen}`} />
}

function renderItem(item: StudyItem, isOpen: boolean, style: StudyRenderOptions): string[] {
  if ('slug' in item) return renderMistake(item, style)
  if ('term' in item) return renderConcept(item, style)
  if ('by' in item) return renderReading(item, style)
  if ('order' in item) return renderTaskOrder(item.order, style)
  if (!('question' in item)) return renderPrerequisite(item, style)
  if (isOpen) return renderQuestionWithAnswer(item, style)
  return [...renderQuestion(item, style), '', 'Answer aloud, then press enter to see the model answer.']
}
