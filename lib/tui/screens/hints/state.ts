import { createSlot } from '../../kit/store/slot.ts'

export type HintsState = { level: number }

export const hintsSlot = createSlot<HintsState>('hints')
