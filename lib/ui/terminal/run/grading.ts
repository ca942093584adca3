import type { Task } from '../../../course/track/task.ts'
import type { GradeEvent } from '../../../grading/grade/grade-event.ts'
import type { Report } from '../../../grading/grade/report.ts'
import { UserError } from '../../../simulator/protocol/user-error.ts'
import { formatError } from '../format-error.ts'
import type { AppAction } from '../reduce.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'

export type GradingController = {
  readonly lastReport: Report | undefined
  /** Cancels any grading in progress first. */
  start(task: Task): void
  /** Returns whether grading was in progress. */
  stop(): boolean
  /** Reports the smallest counterexample found so far. */
  stopShrinking(): void
  /** Cancels grading and waits briefly for it to clean up. */
  close(): Promise<void>
}

const closeTimeoutMs = 1000

export function createGrading(
  services: TuiServices,
  {
    dispatch,
    state,
    onFinish,
  }: { dispatch: (action: AppAction) => void; state: () => AppState; onFinish: () => void },
): GradingController {
  let current: { grading: AbortController; shrinking: AbortController; settled: Promise<void> } | undefined
  let lastReport: Report | undefined

  async function grade(task: Task, signal: AbortSignal, shrinkSignal: AbortSignal): Promise<void> {
    const send = (action: AppAction) => {
      if (!signal.aborted) dispatch(action)
    }
    const onEvent = (event: GradeEvent) => {
      if (event.kind === 'done' && !signal.aborted) lastReport = event.report
      send({ kind: 'event', event, autoplay: !state().isScreenReader })
    }
    try {
      const rerunPlan = state().run?.previous?.network.trace.plan
      const report = await services.grade(task, onEvent, signal, shrinkSignal, rerunPlan)
      send({ kind: 'ended', outcome: { kind: 'graded', report } })
    } catch (error) {
      const message = formatError(error)
      // Keep the report if only a later step failed, such as saving it.
      if (state().run?.outcome.kind === 'graded') send({ kind: 'notice', text: message })
      else
        send({
          kind: 'ended',
          outcome: { kind: 'error', message, isInternal: !(error instanceof UserError) },
        })
    }
    if (!signal.aborted) onFinish()
  }

  return {
    get lastReport() {
      return lastReport
    },
    start(task) {
      current?.grading.abort()
      const grading = new AbortController()
      const shrinking = new AbortController()
      dispatch({ kind: 'grade', at: services.clock.now() })
      current = { grading, shrinking, settled: grade(task, grading.signal, shrinking.signal) }
    },
    stop() {
      if (current === undefined || state().run?.outcome.kind !== 'running') return false
      current.grading.abort()
      dispatch({ kind: 'ended', outcome: { kind: 'stopped' } })
      return true
    },
    stopShrinking: () => current?.shrinking.abort(),
    async close() {
      current?.grading.abort()
      let cancelTimeout = () => {}
      const timeout = new Promise<void>((resolve) => {
        cancelTimeout = services.clock.every(closeTimeoutMs, resolve)
      })
      await Promise.race([current?.settled, timeout])
      cancelTimeout()
    },
  }
}
