import { type AppStore, formatError } from '../../kit/store/store.ts'
import { getOpenTask, taskSlot } from '../task/state.ts'
import { hintsSlot } from './state.ts'

/** The hint appears before it's recorded, so a full disk doesn't withhold it. */
export async function showHint(
  { level, reveals }: { level: number; reveals: boolean },
  { services, dispatch, notify, getState }: AppStore,
): Promise<void> {
  const { task, progress } = getOpenTask(getState())
  dispatch(hintsSlot.reopen({ level }))
  if (!reveals || progress.hints.includes(level)) return
  dispatch(taskSlot.set({ progress: { ...progress, hints: [...progress.hints, level] } }))
  try {
    await services.recordHint(task, level)
  } catch (error) {
    notify(formatError(error))
  }
}
