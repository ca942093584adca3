import { excludeOptionalTasks } from '../../text/course/track-text.ts'
import type { AppState } from './app.ts'
import { getDebrief } from './run.ts'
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

/** The learner's own comparison comes with the ending: after the pass that completes the track, and on a complete track. */
export function showsEnding({ task, run, track }: AppState): boolean {
  if (task) return getDebrief(run)?.completesTrack === true
  return excludeOptionalTasks(track.entries).every(({ status }) => status === 'passed')
}
