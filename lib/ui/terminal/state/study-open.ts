import type { AppState } from './app.ts'
import type { StudyState } from './study.ts'
import type { StudyItem } from './study-items.ts'

/** Where the screen opens. Without an `item`, the tab keeps its last selection. */
export type StudyStart = Pick<StudyState, 'texts' | 'tab'> & { item: StudyItem | undefined }

export function openStudy({ task, study }: AppState, { texts, tab, item }: StudyStart): StudyState {
  const isOpen = item !== undefined && tab !== 'interview'
  return {
    texts,
    tab,
    selected: { ...study?.selected, ...(item && { [tab]: item }) },
    task: task?.task.number,
    query: '',
    focus: isOpen ? 'reader' : 'list',
    isOpenedDirectly: isOpen && task !== undefined,
  }
}

export function getOpenItem({ screen, study }: AppState): StudyItem | undefined {
  return screen === 'study' && study?.focus === 'reader' ? study.selected[study.tab] : undefined
}
