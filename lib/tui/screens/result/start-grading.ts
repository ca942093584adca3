import { UserError } from '../../../common/user-error.ts'
import { detectUpdate } from '../../../course/installation/build-guard.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { Report } from '../../../report/report.ts'
import type { GradingArgs } from '../../kit/store/services.ts'
import { type AppStore, formatError } from '../../kit/store/store.ts'
import type { RunAction } from '../run/reduce.ts'
import { refreshProgress } from '../task/effects.ts'

/** Aborting only `shrinking` still gives a result, with the smallest failing run so far. */
export type GradingHandle = { grading: AbortController; shrinking: AbortController; settled: Promise<void> }

/** Starts one grading, and sends its events and its outcome as actions. A canceled grading sends nothing more. */
export function startGrading(
  store: AppStore,
  send: (action: RunAction) => void,
  grade: (...args: GradingArgs) => Promise<Report>,
): GradingHandle {
  const grading = new AbortController()
  const shrinking = new AbortController()
  const { signal } = grading
  let doneReport: Report | undefined
  function onEvent(event: GradeEvent): void {
    if (signal.aborted) return
    send({ kind: 'event', event, autoplay: !store.getState().isScreenReader })
    if (event.kind !== 'done') return
    doneReport = event.report
    store.events.emit('input')
  }
  async function finish(): Promise<void> {
    try {
      const report = await grade(onEvent, signal, shrinking.signal)
      if (!signal.aborted) send({ kind: 'ended', outcome: { kind: 'graded', report } })
    } catch (error) {
      if (signal.aborted) return
      const message = formatError(error)
      const isInternal = !(error instanceof UserError || detectUpdate())
      // Keep the report if the error came after it, such as while saving it.
      if (doneReport) {
        send({ kind: 'ended', outcome: { kind: 'graded', report: doneReport } })
        store.notify(message)
      } else send({ kind: 'ended', outcome: { kind: 'error', message, isInternal } })
    }
    if (!signal.aborted) refreshProgress(store)
  }
  return { grading, shrinking, settled: finish() }
}
