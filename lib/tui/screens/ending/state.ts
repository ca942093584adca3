import type { ComparisonProgress } from '../../../demos/compare/comparison.ts'
import type { Ending } from '../../../render/print/ending-text.ts'
import type { TrackEntry } from '../../../render/print/track-text.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import { createSlot } from '../../kit/store/slot.ts'

export const endingTabs = ['Broadcast cost', 'Broadcast faults', 'CRDTs', 'Progress'] as const

export type EndingTab = (typeof endingTabs)[number]

export type EndingState = {
  entries: TrackEntry[]
  tab: EndingTab
  content:
    | { kind: 'measuring'; progress?: ComparisonProgress }
    | { kind: 'measured'; ending: Ending }
    | { kind: 'error'; message: string }
}

export type EndingAction =
  | { kind: 'ending-tab'; by: 1 | -1 }
  | { kind: 'ending-content'; content: EndingState['content'] }

export const openEnding = (entries: TrackEntry[]): EndingState => ({
  entries,
  tab: 'Broadcast cost',
  content: { kind: 'measuring' },
})

export const endingSlot = createSlot('ending', reduceEnding)

function reduceEnding(state: EndingState, action: EndingAction): EndingState {
  switch (action.kind) {
    case 'ending-tab':
      return { ...state, tab: cycle(endingTabs, state.tab, action.by) ?? state.tab }
    case 'ending-content':
      return { ...state, content: action.content }
  }
}
