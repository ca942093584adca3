import type { Task } from '../../../course/track/task.ts'
import type { Report } from '../../../report/report.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { GradingTrigger } from '../../../submission/record-grading.ts'
import type { ShippedExample } from '../../kit/store/services.ts'
import type { AppStore } from '../../kit/store/store.ts'
import { type RunAction, reduceRun, startRun } from '../run/reduce.ts'
import { getRun, runSlot, sendToRun } from '../run/slot.ts'
import type { RunState } from '../run/state.ts'
import { refreshProgress } from '../task/effects.ts'
import { taskSlot, upToDate } from '../task/state.ts'
import { trackSlot } from '../track/state.ts'
import { type GradingHandle, startGrading } from './start-grading.ts'
import { findBuildError, resultSlot } from './state.ts'

const closeTimeoutMs = 1000

export type TuiGrading = ReturnType<typeof createGrading>

/** Grades the open task, the queued saves of other tasks and the mistakes' examples. A new grading cancels the last one of its kind. */
export function createGrading(store: AppStore) {
  const { services, dispatch, getState } = store
  let queued: GradingHandle | undefined
  let example: GradingHandle | undefined
  const openTask = createOpenTaskGrading(store, noteResult)
  let lastReport: Report | undefined

  function noteResult({ number }: Task, action: RunAction): void {
    if (action.kind === 'event' && action.event.kind === 'done') lastReport = action.event.report
    if (action.kind !== 'ended') return
    const error = findBuildError(action.outcome)?.message
    dispatch(trackSlot.update(({ buildErrors }) => ({ buildErrors: { ...buildErrors, [number]: error } })))
  }

  function cancel(): void {
    openTask.cancel()
    example?.grading.abort()
  }

  return {
    get lastReport() {
      return lastReport
    },
    get backgroundRun() {
      return openTask.backgroundRun
    },
    /** Grades the learner's program on the result screen. */
    start(task: Task) {
      cancel()
      openTask.start(task)
    },
    startInBackground: openTask.startInBackground,
    leaveBackground: openTask.leaveBackground,
    /** Grades a task that isn't open. Returns a function that cancels the grading. */
    startQueued(task: Task, onEnd: (outcome: RunState['outcome']) => void) {
      function send(action: RunAction): void {
        noteResult(task, action)
        if (action.kind === 'ended') onEnd(action.outcome)
      }
      const handle = startGrading(store, send, (...args) => services.grade(task, ...args, undefined, 'save'))
      queued = handle
      return () => handle.grading.abort()
    },
    startExample(program: ShippedExample) {
      // The study material can cover an example that is still running.
      if (runSlot.find(getState())) this.stop()
      example?.grading.abort()
      const { number } = program.task
      const title = `${number} Example: ${program.title}`
      dispatch(runSlot.push({ run: startRun(number), title, example: program }))
      example = startGrading(
        store,
        (action) => dispatch(runSlot.update(({ run }) => ({ run: reduceRun(run, action) }))),
        (...args) => services.gradeExample(program, ...args),
      )
    },
    /** Stops the grading on display, and returns whether it was in progress. */
    stop() {
      if (getRun(getState())?.outcome.kind !== 'running') return false
      if (runSlot.find(getState())) example?.grading.abort()
      else {
        openTask.cancel()
        dispatch(taskSlot.set({ regrading: undefined }))
      }
      dispatch(sendToRun({ kind: 'ended', outcome: { kind: 'stopped' } }))
      return true
    },
    stopShrinking() {
      if (runSlot.find(getState())) example?.shrinking.abort()
      else openTask.stopShrinking()
    },
    /** Cancels the gradings of a task that has closed. A save that has no result yet joins the queue. */
    leaveTask() {
      const task = openTask.ungradedSave
      cancel()
      if (task) dispatch(trackSlot.send({ kind: 'track-save-queued', task }))
    },
    /** Cancels grading and waits briefly for it to clean up. */
    async close() {
      cancel()
      let cancelTimeout = () => {}
      const timeout = new Promise<void>((resolve) => {
        cancelTimeout = services.clock.every(closeTimeoutMs, resolve)
      })
      await Promise.race([Promise.all([openTask.settled, queued?.settled, example?.settled]), timeout])
      cancelTimeout()
    },
  }
}

/** Grades the open task, either on the result screen or in the background, while the last result stays on display. */
function createOpenTaskGrading(store: AppStore, onAction: (task: Task, action: RunAction) => void) {
  const { services, dispatch, getState } = store
  let handle: GradingHandle | undefined
  /** It's outside the store, so that its progress doesn't draw frames, which would delay its result. */
  let background: { run: RunState; onChange(): void } | undefined
  /** The open task, while a save of it is being graded. */
  let ungradedSave: Task | undefined

  function send(task: Task, action: RunAction): void {
    if (action.kind === 'ended') ungradedSave = undefined
    onAction(task, action)
    if (background) {
      background.run = reduceRun(background.run, action)
      background.onChange()
    } else dispatch(taskSlot.update(({ run }) => ({ run: run && reduceRun(run, action) })))
  }

  /** The last failure is always rerun, but the screen mentions it only if the learner has seen a result. */
  function prepare(task: Task) {
    const open = taskSlot.find(getState())
    const viewer = open?.run?.viewer
    return {
      run: startRun(task.number, open?.hasShownResult ? viewer : undefined),
      rerunPlan: viewer?.focus && viewer.network.trace.plan,
    }
  }

  function grade(task: Task, rerunPlan: Plan | undefined, trigger: GradingTrigger): void {
    ungradedSave = trigger === 'save' ? task : undefined
    handle = startGrading(
      store,
      (action) => send(task, action),
      (...args) => services.grade(task, ...args, rerunPlan, trigger),
    )
  }

  function cancel(): void {
    background = undefined
    ungradedSave = undefined
    handle?.grading.abort()
  }

  return {
    get backgroundRun() {
      return background?.run
    },
    get ungradedSave() {
      return ungradedSave
    },
    get settled() {
      return handle?.settled
    },
    start(task: Task) {
      const { run, rerunPlan } = prepare(task)
      dispatch(taskSlot.reveal(), taskSlot.set({ ...upToDate, run }), resultSlot.push({}))
      grade(task, rerunPlan, 'request')
    },
    startInBackground(task: Task, trigger: GradingTrigger, onChange: () => void) {
      cancel()
      const { run, rerunPlan } = prepare(task)
      background = { run, onChange }
      dispatch(taskSlot.set({ isOutdated: true, regrading: 'running' }))
      // Canceling a debrief records its pass, which mustn't look like another terminal's.
      refreshProgress(store)
      grade(task, rerunPlan, trigger)
    },
    /** From now on, the background grading reports to the task's own run. */
    leaveBackground() {
      background = undefined
    },
    stopShrinking() {
      if (background === undefined) handle?.shrinking.abort()
    },
    cancel,
  }
}
