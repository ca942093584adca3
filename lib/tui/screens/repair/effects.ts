import type { TuiServices } from '../../kit/store/services.ts'
import { findScreen } from '../../kit/store/state.ts'
import { type AppStore, createEffect, formatError, stopOnAbort } from '../../kit/store/store.ts'
import type { RepairAction } from './state.ts'

/** Checks the open repair, and again whenever its file is saved. */
export function createRepairEffects(
  services: TuiServices,
  { dispatch, getState }: AppStore,
  onChecked: () => void,
) {
  const getRepair = () => findScreen(getState(), 'repair')
  /** An attack or a failure that is open on top is about the old code, so it closes. */
  function onSave(): void {
    const screen = getRepair()
    if (screen) dispatch({ kind: 'notice', text: '' }, { kind: 'reopen', screen }, { kind: 'repair-check' })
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
      const show = (changes: (RepairAction & { kind: 'repair-checked' })['changes']) => {
        if (!signal.aborted) dispatch({ kind: 'repair-checked', changes })
      }
      try {
        // The learner may have won again since, or deleted the copy to start over.
        const repair = await services.openRepair(task, spec.slug)
        show({ repair, result: await services.checkRepair(repair, signal, (result) => show({ result })) })
        onChecked()
      } catch (error) {
        show({ error: formatError(error) })
      }
    },
  )
  return [watcher, checker]
}
