import { createSlot } from '../../kit/store/slot.ts'

export type ActionsState = { query: string; index: number }

export const actionsSlot = createSlot<ActionsState>('actions')
