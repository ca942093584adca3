import type { ComparisonProgress } from '../../../demos/compare/comparison.ts'
import type { Ending } from '../../../render/print/ending-text.ts'
import type { TrackEntry } from '../../../render/print/track-text.ts'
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

export const openEnding = (entries: TrackEntry[]): EndingState => ({
  entries,
  tab: 'Broadcast cost',
  content: { kind: 'measuring' },
})

export const endingSlot = createSlot<EndingState>('ending')
