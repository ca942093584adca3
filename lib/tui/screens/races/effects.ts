import type { RaceCheckState } from '../../kit/store/race-check.ts'
import type { StackChange } from '../../kit/store/reduce.ts'
import {
  type AppStore,
  createEffect,
  formatError,
  type StoreEffect,
  stopOnAbort,
  tickWhile,
} from '../../kit/store/store.ts'
import { getOpenTask, taskSlot } from '../task/state.ts'
import { racesSlot, updateRaceCheck } from './state.ts'

const updateProgress = (change: (progress: Progress) => Partial<Progress>): StackChange =>
  updateRaceCheck(({ status }) =>
    status.kind === 'checking' ? { status: { ...status, ...change(status) } } : {},
  )

type Progress = RaceCheckState['status'] & { kind: 'checking' }

const stop = updateRaceCheck(({ status }) =>
  status.kind === 'checking' ? { status: { kind: 'stopped' } } : {},
)

/** Runs the check that the learner asked for. A save or closing its screen stops it, and nothing starts it again. */
export function createRaceEffects({ services, dispatch, getState, tryOrNotify }: AppStore): StoreEffect[] {
  const findCheck = (): RaceCheckState | undefined => taskSlot.find(getState())?.raceCheck
  const findRunningId = (): symbol | false | undefined =>
    findCheck()?.status.kind === 'checking' && findCheck()?.id

  // The task's own watcher may be about to report a save from before the check started.
  const watcher = createEffect(
    () => findCheck()?.isOutdated === false && findCheck()?.id,
    (_, signal) => {
      const markOutdated = (): void =>
        dispatch(
          stop,
          updateRaceCheck(() => ({ isOutdated: true })),
        )
      const unwatch = tryOrNotify(() => services.watch(getOpenTask(getState()).file, markOutdated))
      if (unwatch) stopOnAbort(signal, unwatch)
    },
  )
  const stopper = createEffect(
    () => !racesSlot.find(getState()) && findRunningId(),
    () => dispatch(stop),
  )
  const runner = createEffect(findRunningId, async (_, signal) => {
    const { task, file } = getOpenTask(getState())
    const status = await services
      .checkRaces?.({ task, file }, signal, (stage) => {
        if (!signal.aborted) dispatch(updateProgress(() => ({ stage })))
      })
      .catch((error) => ({ kind: 'unfinished', message: formatError(error) }) as const)
    if (status && !signal.aborted) dispatch(updateRaceCheck(() => ({ status })))
  })
  return [watcher, stopper, runner]
}

export const createRaceTicker = tickWhile(
  (state) => taskSlot.find(state)?.raceCheck?.status.kind === 'checking',
  (tick) => updateProgress(({ elapsedMs }) => ({ elapsedMs: elapsedMs + tick.elapsedMs })),
  1000,
)
