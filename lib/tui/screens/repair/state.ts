import type { RepairResult } from '../../../playground/repair/check-repair.ts'
import type { Repair } from '../../../playground/repair/open-repair.ts'
import { createSlot } from '../../kit/store/slot.ts'

export type RepairState = {
  repair: Repair
  /** Each new value starts a check of the file. */
  revision: number
  /** The file or the learner's attacks have changed. The check waits until this screen is on display. */
  isStale?: boolean
  /** The editor is saving every keystroke, so the check also waits for a pause. */
  isTyping?: boolean
  /** The learner didn't request the current check. */
  isAfterSave?: boolean | undefined
  showsFix?: boolean
  result?: RepairResult | undefined
  /** Why the check couldn't finish. */
  error?: string | undefined
}

export const repairSlot = createSlot<RepairState>('repair')

export const recheck = repairSlot.update(({ revision, isStale }) => ({
  revision: revision + 1,
  isAfterSave: isStale,
  isStale: false,
  result: undefined,
  error: undefined,
}))

export function isChecking({ result, error }: RepairState): boolean {
  return error === undefined && result?.kind !== 'build-error' && result?.search === undefined
}
