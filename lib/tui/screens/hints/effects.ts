import { type AppStore, formatError } from '../../kit/store/store.ts'
import { getOpenTask, taskSlot } from '../task/state.ts'
import { hintsSlot } from './state.ts'

/** The hint appears before it's recorded, so a full disk doesn't withhold it. */
export async function showHint(
  { level, reveals }: { level: number; reveals: boolean },
  { services, dispatch, notify, getState }: AppStore,
): Promise<void> {
  const { task, hints, progress } = getOpenTask(getState())
  dispatch(hintsSlot.reopen({ level }))
  const hint = hints[level - 1]
  if (!hint || !reveals || progress.hints.includes(hint.id)) return
  dispatch(taskSlot.set({ progress: { ...progress, hints: [...progress.hints, hint.id] } }))
  try {
    await services.recordHint(task, hint)
  } catch (error) {
    notify(formatError(error))
  }
}
