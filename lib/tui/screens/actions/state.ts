import type { EditableText } from '../../kit/keys/edit-text.ts'
import { createSlot } from '../../kit/store/slot.ts'

export type ActionsState = { query: EditableText; index: number }

export const actionsSlot = createSlot<ActionsState>('actions')
