import type { Task } from '../../../course/track/task.ts'
import { type AppStore, createEffect, formatError, stopOnAbort } from '../../kit/store/store.ts'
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
  store.events.on('back', (closed) => {
    // The learner took over an attack on their repair, and may have saved a new one.
    if (playSlot.is(closed) && closed.challenge?.isDemo === false) dispatch(recheck)
  })
  const getRepair = () => repairSlot.find(getState())
  /** An attack or a failure that is open on top is about the old code, so it closes. */
  function onSave(): void {
    const screen = getRepair()
    if (screen) dispatch({ kind: 'notice', text: '' }, repairSlot.reopen(screen), recheck)
  }
  const watcher = createEffect(
    () => getRepair()?.repair.file,
    (file, signal) => stopOnAbort(signal, services.watch(file, onSave)),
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
        const repair = await services.openRepair(task, spec.slug)
        show({ repair, result: await services.checkRepair(repair, signal, (result) => show({ result })) })
        refreshProgress(store)
      } catch (error) {
        show({ error: formatError(error) })
      }
    },
  )
  return [watcher, checker]
}
