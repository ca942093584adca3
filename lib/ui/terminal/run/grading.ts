import type { Task } from '../../../course/track/task.ts'
import type { GradeEvent } from '../../../grading/grade/grade-event.ts'
import type { Report } from '../../../grading/grade/report.ts'
import { UserError } from '../../../simulator/protocol/user-error.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { errorSentence } from '../error-sentence.ts'
import type { AppAction } from '../reduce.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'

/** At most one grading at a time. */
export type GradingController = {
  readonly lastReport: Report | undefined
  /** Begins a grading; one that is going on is given up for it. */
  start(task: Task): void
  /** Begins a search of schedules in the place of a grading. */
  explore(task: Task): void
  /** Gives up what is going on; says whether that was a grading. */
  stop(): boolean
  /** Makes the failing run no smaller, so that the result comes at once. */
  hurry(): void
  /** Stops for good; resolves when the grading has let go, or soon anyway. */
  close(): Promise<void>
}

export function createGrading(
  services: TuiServices,
  {
    dispatch,
    state,
    finished,
  }: { dispatch: (...actions: AppAction[]) => void; state: () => AppState; finished: () => void },
): GradingController {
  const { clock } = services
  let current: { controller: AbortController; enough: AbortController; settled: Promise<void> } | undefined
  let lastReport: Report | undefined

  async function run(task: Task, signal: AbortSignal, enough: AbortSignal, again?: Plan): Promise<void> {
    const tell = (action: AppAction) => {
      if (!signal.aborted) dispatch(action)
    }
    const hear = (event: GradeEvent) => {
      if (event.kind === 'done' && !signal.aborted) lastReport = event.report
      tell({ kind: 'event', event, still: state().isScreenReader })
    }
    try {
      const report = await services.grade(task, hear, signal, enough, again)
      tell({ kind: 'ended', outcome: { kind: 'graded', report } })
    } catch (error) {
      const problem = errorSentence(error)
      const ours = !(error instanceof UserError)
      // A result that could not be recorded, say, is still a result.
      if (state().run?.outcome.kind === 'graded') tell({ kind: 'notice', text: problem })
      else tell({ kind: 'ended', outcome: { kind: 'broke', problem, ours } })
    }
    if (!signal.aborted) finished()
  }

  async function search(task: Task, signal: AbortSignal): Promise<void> {
    const tell = (...actions: AppAction[]) => {
      if (!signal.aborted) dispatch(...actions)
    }
    const shown: AppAction = { kind: 'pane', pane: 'result' }
    tell({ kind: 'schedules', search: { kind: 'searching' } }, shown)
    try {
      const { exploration, gradeResult } = await services.explore(
        task,
        (soFar) => tell({ kind: 'schedules', search: { kind: 'searching', soFar } }),
        signal,
      )
      if (gradeResult !== undefined) tell({ kind: 'result', result: gradeResult, at: clock.now() }, shown)
      tell({ kind: 'schedules', search: exploration && { kind: 'searched', explored: exploration } })
    } catch (error) {
      tell({ kind: 'schedules', search: undefined }, { kind: 'notice', text: errorSentence(error) })
    }
  }

  function stop(): boolean {
    if (state().run?.search?.kind === 'searching') {
      current?.controller.abort()
      dispatch({ kind: 'schedules', search: undefined })
    }
    if (current === undefined || state().run?.outcome.kind !== 'running') return false
    current.controller.abort()
    dispatch({ kind: 'ended', outcome: { kind: 'stopped' } })
    return true
  }

  return {
    get lastReport() {
      return lastReport
    },
    start(task) {
      current?.controller.abort()
      const [controller, enough] = [new AbortController(), new AbortController()]
      // The failure that the learner was looking at comes first: he has just changed his program because of it.
      const shown = state().run?.exhibit
      const again = shown?.why && shown.network.trace.plan
      dispatch({ kind: 'grade', at: clock.now() })
      current = { controller, enough, settled: run(task, controller.signal, enough.signal, again) }
    },
    explore(task) {
      current?.controller.abort()
      const controller = new AbortController()
      current = { controller, enough: new AbortController(), settled: search(task, controller.signal) }
    },
    stop,
    hurry: () => current?.enough.abort(),
    async close() {
      current?.controller.abort()
      let giveUp = () => {}
      const patience = new Promise<void>((resolve) => {
        giveUp = clock.every(patienceMs, resolve)
      })
      await Promise.race([current?.settled, patience])
      giveUp()
    },
  }
}

const patienceMs = 1000
