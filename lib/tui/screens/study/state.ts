import { orderForPractice, type PracticeHistory } from '../../../course/study/practice-order.ts'
import { hasComparableTasks } from '../../../course/track/task.ts'
import type { ComparisonProgress, ComparisonResult } from '../../../demos/compare/comparison.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import type { KnownMistake } from '../../../rules/grader/known-mistakes.ts'
import { type EditableText, emptyText } from '../../kit/keys/edit-text.ts'
import type { StudyTexts } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'
import { getDebrief, getReport } from '../run/state.ts'
import type { TaskState } from '../task/state.ts'
import {
  isAboutTask,
  isQuestion,
  isTopMistake,
  matchesQuery,
  ownComparison,
  type StudyItem,
  type StudyTab,
} from './items.ts'

/** Comparisons are the farthest from the first tab, because they have a key of their own. */
export const studyTabs = [
  'interview',
  'mistakes',
  'concepts',
  'comparisons',
  'reading',
  'prerequisites',
] as const

export type StudyState = {
  texts: StudyTexts
  history: PracticeHistory
  tab: StudyTab
  selected: { [Tab in StudyTab]?: StudyItem }
  /** Limits the lists to this task's items. */
  task: string | undefined
  query: EditableText
  /** A comparison doesn't run until the reader has focus. A question opens the practice screen instead. */
  focus: 'list' | 'search' | 'reader'
  /** Whether another screen opened the reader, so that closing it returns there. */
  isOpenedDirectly: boolean
  /** The progress or the results of the open comparison. */
  measurement?: Measurement | undefined
}

export type Measurement =
  | { kind: 'running'; progress: ComparisonProgress }
  | { kind: 'designs'; result: ComparisonResult }
  | { kind: 'error'; message: string }

export type StudyAction =
  | { kind: 'study-select'; by: number }
  | { kind: 'study-tab'; by: 1 | -1 }
  | { kind: 'study-focus'; focus: StudyState['focus'] }
  | { kind: 'study-search'; query: EditableText; focus: StudyState['focus'] }
  | { kind: 'study-rated'; history: PracticeHistory }

/** Opens on the item that the task's result points to. Otherwise, most tabs keep their selection from `last`. */
export function openStudy(
  texts: StudyTexts,
  history: PracticeHistory,
  tab: StudyTab,
  task: TaskState | undefined,
  last: StudyState | undefined,
): StudyState {
  const related: StudyState['selected'] = {}
  const debrief = getDebrief(task?.run)
  const mistake = texts.mistakes.find(({ slug }) => slug === getReport(task?.run)?.mistakes[0]?.slug)
  const question = texts.interview.find((item) => item.question === debrief?.question)
  if (mistake) related.mistakes = mistake
  if (question) related.interview = question
  if (debrief?.isComparable || debrief?.completesTrack) related.comparisons = ownComparison
  const isOpenedDirectly = tab === 'mistakes' && mistake !== undefined
  // The questions open on the one that should be practiced next.
  const { interview: _, ...kept } = last?.selected ?? {}
  const selected = { ...kept, ...related }
  return {
    texts,
    history,
    tab,
    selected,
    // Comparisons span tasks, so their key always lists them all.
    task: tab === 'comparisons' ? undefined : task?.task.number,
    query: emptyText,
    focus: isOpenedDirectly ? 'reader' : 'list',
    isOpenedDirectly,
  }
}

export function getOpenItem({ focus, selected, tab }: StudyState): StudyItem | undefined {
  return focus === 'reader' ? selected[tab] : undefined
}

export const studySlot = createSlot('study', reduceStudy)

function reduceStudy(state: StudyState, action: StudyAction): StudyState {
  const { items, index } = getStudyList(state)
  switch (action.kind) {
    case 'study-select':
      return select(state, items[Math.max(0, Math.min(items.length - 1, index + action.by))])
    case 'study-tab': {
      const tab = cycle(studyTabs, state.tab, action.by) ?? state.tab
      return { ...state, tab, focus: state.focus === 'search' ? 'search' : 'list' }
    }
    case 'study-focus':
      return { ...select(state, items[index]), focus: action.focus, isOpenedDirectly: false }
    case 'study-search':
      return { ...state, query: action.query, focus: action.focus }
    case 'study-rated': {
      // Without a selection, the list points to the question that should be practiced next.
      const { interview: _, ...selected } = state.selected
      return { ...state, history: action.history, selected }
    }
  }
}

/** The items that pass the filters, and the selection's index. If it's filtered out, the first item is selected. */
export function getStudyList({ texts, history, tab, task, query, selected }: StudyState) {
  const items = listItems(texts, tab, history)
    .filter((item) => (task === undefined || isAboutTask(item, task)) && matchesQuery(item, query.text))
    .sort((a, b) => Number(isTopMistake(b)) - Number(isTopMistake(a)))
  const selection = selected[tab] ?? orderForPractice(items.filter(isQuestion), history)[0]
  return { items, index: selection ? Math.max(0, items.indexOf(selection)) : 0 }
}

function listItems(texts: StudyTexts, tab: StudyTab, history: PracticeHistory): StudyItem[] {
  if (tab !== 'comparisons') return texts[tab]
  return hasComparableTasks(history.passedTasks)
    ? [ownComparison, ...texts.comparisons]
    : [...texts.comparisons, ownComparison]
}

function select(state: StudyState, item: StudyItem | undefined): StudyState {
  return { ...state, selected: { ...state.selected, [state.tab]: item } }
}

export function getSelectedMistake(study: StudyState): KnownMistake | undefined {
  const { items, index } = getStudyList(study)
  const item = items[index]
  return item && 'fix' in item ? item : undefined
}
