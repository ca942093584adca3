import type { Repair } from '../../../playground/repair/open-repair.ts'
import type { RepairResult } from '../../../submission/check-repair.ts'

export type RepairState = {
  repair: Repair
  /** Each new value starts a check of the file. */
  revision: number
  result?: RepairResult | undefined
  /** Why the check couldn't finish. */
  error?: string | undefined
}

export type RepairAction =
  | { kind: 'repair-check' }
  | { kind: 'repair-checked'; changes: Partial<Omit<RepairState, 'revision'>> }

export function reduceRepair(state: RepairState, action: RepairAction): RepairState {
  switch (action.kind) {
    case 'repair-check':
      return { ...state, revision: state.revision + 1, result: undefined, error: undefined }
    case 'repair-checked':
      return { ...state, ...action.changes }
  }
}

export function isChecking({ result, error }: RepairState): boolean {
  return error === undefined && result?.kind !== 'build-error' && result?.search === undefined
}
