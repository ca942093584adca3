import type { Task } from '../../../course/track/task.ts'
import { type AppStore, createEffect, formatError, stopOnAbort } from '../../kit/store/store.ts'
import { watchSaves } from '../../kit/store/watch-saves.ts'
import { playSlot } from '../playground/reduce.ts'
import { refreshProgress } from '../task/effects.ts'
import { type RepairState, recheck, repairSlot } from './state.ts'

export function loadRepair({ task, slug }: { task: Task; slug: string }, store: AppStore) {
  return store.open('', async () => {
    const repair = await store.services.openRepair(task, slug)
    const revision = (repairSlot.find(store.getState())?.revision ?? 0) + 1
    // A challenge that led here closes.
    return repairSlot.reopen({ repair, revision }, playSlot.is)
  })
}

/** Checks the open repair, and again whenever its file is saved. */
export function createRepairEffects(store: AppStore) {
  const { services, dispatch, getState } = store
  store.events.on('win', () => dispatch(repairSlot.set({ isStale: true })))
  const getRepair = () => repairSlot.find(getState())
  function onSave(isTyping: boolean): void {
    dispatch(repairSlot.set({ isStale: true, isTyping }))
    if (playSlot.isOnTop(getState()))
      store.notify("Your copy changed, but this run doesn't use the new code. Go back to check it.")
  }
  const onPause = () => dispatch(repairSlot.set({ isTyping: false }))
  const refresher = createEffect(
    () => repairSlot.isOnTop(getState()) && getRepair()?.isStale && !getRepair()?.isTyping,
    () => dispatch(recheck),
  )
  const watcher = createEffect(
    () => getRepair()?.repair.file,
    (file, signal) => stopOnAbort(signal, watchSaves(store, file, { onSave, onPause })),
  )
  const checker = createEffect(
    () => {
      const open = getRepair()
      return open && `${open.repair.file} ${open.revision}`
    },
    async (_, signal) => {
      const { task, spec } = getRepair()?.repair ?? {}
      if (!task || !spec) return
      const show = (changes: Partial<RepairState>) => {
        if (!signal.aborted) dispatch(repairSlot.set(changes))
      }
      try {
        // The learner may have won again since, or deleted the copy to start over.
        const repair = await services.openRepair(task, spec.slug, { isAfterSave: getRepair()?.isAfterSave })
        show({ repair, result: await services.checkRepair(repair, signal, (result) => show({ result })) })
        refreshProgress(store)
      } catch (error) {
        show({ error: formatError(error) })
      }
    },
  )
  return [watcher, refresher, checker]
}
