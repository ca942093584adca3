import { renderConcept } from '../../text/study/concept-text.ts'
import { renderMistake } from '../../text/study/mistake-text.ts'
import { renderPrerequisite } from '../../text/study/prerequisite-text.ts'
import { renderQuestion, renderQuestionWithAnswer } from '../../text/study/question-text.ts'
import { renderReading } from '../../text/study/reading-text.ts'
import type { StudyRenderOptions } from '../../text/study/sections.ts'
import { renderTaskOrder } from '../../text/study/task-order-text.ts'
import { hardWrap, wrap } from '../../text/text.ts'
import { position, type ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import { listedTexts } from './list.ts'
import { studyListScreen } from './list-screen.ts'
import { type Shelf, type StudyState, shelves, shownOn } from './state.ts'

/** One text of a shelf, or the list of them, below the names of all shelves. */
export function studyScreen(study: StudyState, layout: ScreenLayout, tools: ScreenContext): ScreenView {
  const { shelf, task } = study
  const { place, ...seen } =
    study.list === undefined ? textView(study, layout, tools) : listView(study, layout, tools)
  return {
    title: `Study: ${names[shelf]}`,
    aside: task === undefined ? place : `task ${task}${tools.symbols.separator}${place}`,
    ...seen,
    body: [shelfLine(shelf, tools), ...(layout.ruled ? [''] : []), ...seen.body],
  }
}

type PartView = Omit<ScreenView, 'title' | 'aside'> & { place: string }

function textView(study: StudyState, layout: ScreenLayout, tools: ScreenContext): PartView {
  const { shelf, at, scroll } = study
  const lines = studyDocument(study, layout, tools)
  const height = studyTextHeight(layout)
  const count = shownOn(study, shelf).length
  const seen = lines.slice(scroll, scroll + height)
  const info = position(scroll, height, lines.length, tools)
  return { place: `${Math.min(count, at[shelf] + 1)} of ${count}`, body: seen, isScreenReader: seen, info }
}

function listView(study: StudyState, layout: ScreenLayout, tools: ScreenContext): PartView {
  const count = shownOn(study, study.shelf).length
  const place = study.list?.query === '' ? `${count} in all` : `${listedTexts(study).length} of ${count}`
  return { place, ...studyListScreen(study, layout, studyTextHeight(layout), tools) }
}

/** The whole text; a line that is too long for the screen, as an address may be, goes on in the next. */
export function studyDocument(study: StudyState, { width }: ScreenLayout, tools: ScreenContext): string[] {
  const { render, paint, symbols, remember } = tools
  if (render === undefined) return [loading]
  const text = shownOn(study, study.shelf)[study.at[study.shelf]]
  return remember([render, text, study.revealed, width], () =>
    linesOf(study, { width, paint, symbols, render, hideCommandHints: true }).flatMap((line) =>
      hardWrap(line, width),
    ),
  )
}

/** How many lines of the text are seen at once. */
export function studyTextHeight({ body, ruled }: ScreenLayout): number {
  return Math.max(0, body - (ruled ? 2 : 1))
}

function linesOf(study: StudyState, pen: StudyRenderOptions): string[] {
  const { shelf, at, revealed } = study
  const index = at[shelf]
  switch (shelf) {
    case 'interview': {
      const question = shownOn(study, shelf)[index]
      if (question === undefined) return wrap(nothing(shelf), pen.width)
      return revealed
        ? renderQuestionWithAnswer(question, pen)
        : [...renderQuestion(question, pen), '', ...wrap(think, pen.width)]
    }
    case 'mistakes': {
      const mistake = shownOn(study, shelf)[index]
      return mistake === undefined ? wrap(nothing(shelf), pen.width) : renderMistake(mistake, pen)
    }
    case 'concepts': {
      const concept = shownOn(study, shelf)[index]
      return concept === undefined ? wrap(nothing(shelf), pen.width) : renderConcept(concept, pen)
    }
    case 'reading': {
      const reading = shownOn(study, shelf)[index]
      return reading === undefined ? wrap(nothing(shelf), pen.width) : renderReading(reading, pen)
    }
    case 'prerequisites': {
      const page = shownOn(study, shelf)[index]
      if (page === undefined) return wrap(nothing(shelf), pen.width)
      return 'order' in page ? renderTaskOrder(page.order, pen) : renderPrerequisite(page, pen)
    }
  }
}

function shelfLine(chosen: Shelf, { paint, symbols }: ScreenContext): string {
  const name = (shelf: Shelf) =>
    shelf === chosen ? paint('selected', `${symbols.pointer}${names[shelf]} `) : ` ${names[shelf]} `
  return shelves.map(name).join(' ')
}

const names: { [S in Shelf]: string } = {
  interview: 'Interview',
  mistakes: 'Mistakes',
  concepts: 'Concepts',
  reading: 'Reading',
  prerequisites: 'Prerequisites',
}
const loading = 'Reading the texts…'
const think = 'Say it aloud, or write it down; then see our answer.'
const nothing = (shelf: Shelf) => `There is nothing under ${names[shelf]} for this task. t shows all again.`
