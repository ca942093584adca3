import { getLanguage } from '../../../common/language.ts'
import type { RacingAccess } from '../../../simulator/trace/event.ts'
import type { RaceCheckState } from '../../kit/store/race-check.ts'
import type { StackChange } from '../../kit/store/reduce.ts'
import { createSlot } from '../../kit/store/slot.ts'
import { type TaskState, taskSlot } from '../task/state.ts'

/** Shows the race check of the task below it. The task owns that check, so that its result can mention the outcome. */
export const racesSlot = createSlot('races')

/** Opens the screen on a new check, which replaces any other. */
export const startRaceCheck: StackChange = {
  kind: 'race-check-started',
  apply(state) {
    const raceCheck: RaceCheckState = {
      id: Symbol(),
      status: { kind: 'checking', stage: 'building', elapsedMs: 0 },
      isOutdated: false,
    }
    return racesSlot.reopen({}).apply(taskSlot.set({ raceCheck }).apply(state))
  },
}

export function updateRaceCheck(change: (check: RaceCheckState) => Partial<RaceCheckState>): StackChange {
  return taskSlot.update(({ raceCheck }) => ({
    raceCheck: raceCheck && { ...raceCheck, ...change(raceCheck) },
  }))
}

export const isGoTask = ({ file }: TaskState): boolean => getLanguage(file) === 'go'

/** The accesses of the last race that the learner wrote, with those in the program's main file first. */
export function listOwnAccesses({ raceCheck, file }: TaskState): RacingAccess[] {
  if (raceCheck?.status.kind !== 'race' || raceCheck.isOutdated) return []
  return raceCheck.status.race.accesses
    .filter(({ libraryFunction }) => libraryFunction === undefined)
    .sort((a, b) => Number(b.file === file) - Number(a.file === file))
}
