import { UserError } from '../../../common/user-error.ts'
import { detectUpdate } from '../../../course/installation/build-guard.ts'
import type { Task } from '../../../course/track/task.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { Report } from '../../../report/report.ts'
import type { KnownMistake } from '../../../rules/grader/known-mistakes.ts'
import type { AppAction } from '../../kit/store/reduce.ts'
import { type AppStore, formatError } from '../../kit/store/store.ts'
import { startRun } from '../run/reduce.ts'
import { getRun, runSlot, sendToRun } from '../run/slot.ts'
import { refreshProgress } from '../task/effects.ts'
import { taskSlot } from '../task/state.ts'
import { resultSlot } from './state.ts'

const closeTimeoutMs = 1000

export function createGrading(store: AppStore) {
  const { services, dispatch, getState } = store
  let current: { grading: AbortController; shrinking: AbortController; settled: Promise<void> } | undefined
  let lastReport: Report | undefined

  async function grade(
    task: Task,
    example: KnownMistake | undefined,
    signal: AbortSignal,
    shrinkSignal: AbortSignal,
  ): Promise<void> {
    const run = getRun(getState())
    const show = (action: AppAction) => {
      if (!signal.aborted) dispatch(action)
    }
    const onEvent = (event: GradeEvent) => {
      if (event.kind === 'done' && !signal.aborted && !example) lastReport = event.report
      show(sendToRun({ kind: 'event', event, autoplay: !getState().isScreenReader }))
      if (event.kind === 'done') store.events.emit('input')
    }
    try {
      const rerunPlan = run?.previous?.network.trace.plan
      const report = example
        ? await services.gradeExample(example, onEvent, signal, shrinkSignal)
        : await services.grade(task, onEvent, signal, shrinkSignal, rerunPlan)
      show(sendToRun({ kind: 'ended', outcome: { kind: 'graded', report } }))
    } catch (error) {
      const message = formatError(error)
      const isInternal = !(error instanceof UserError || detectUpdate())
      // Keep the report if only a later step failed, such as saving it.
      if (getRun(getState())?.outcome.kind === 'graded') show({ kind: 'notice', text: message })
      else show(sendToRun({ kind: 'ended', outcome: { kind: 'error', message, isInternal } }))
    }
    if (!signal.aborted) refreshProgress(store)
  }

  return {
    get lastReport() {
      return lastReport
    },
    /** Grades the learner's program, or else the example program of `mistake`. */
    start(task: Task, mistake?: KnownMistake) {
      current?.grading.abort()
      const grading = new AbortController()
      const shrinking = new AbortController()
      const at = services.clock.now()
      if (mistake) {
        const title = `${task.number} Example: ${mistake.title}`
        dispatch(runSlot.push({ run: startRun(task.number, at), title, example: mistake }))
      } else {
        const restart = taskSlot.update(({ run }) => ({ run: startRun(task.number, at, run?.viewer) }))
        dispatch(taskSlot.reveal(), restart, resultSlot.push({}))
      }
      current = { grading, shrinking, settled: grade(task, mistake, grading.signal, shrinking.signal) }
    },
    /** Returns whether grading was in progress. */
    stop() {
      if (current === undefined || getRun(getState())?.outcome.kind !== 'running') return false
      current.grading.abort()
      dispatch(sendToRun({ kind: 'ended', outcome: { kind: 'stopped' } }))
      return true
    },
    stopShrinking: () => current?.shrinking.abort(),
    /** Cancels grading and waits briefly for it to clean up. */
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
