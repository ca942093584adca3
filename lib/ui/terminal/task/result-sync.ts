import type { Report } from '../../../grading/grade/report.ts'
import { formatError } from '../format-error.ts'
import type { AppAction } from '../reduce.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'

/** Keeps the UI up to date when the learner also grades from another terminal. */
export type ResultSync = {
  /** Loads the open task's saved result. */
  load(): void
  /** The most recent report for the same task. */
  getLatest(report: Report): Report
  stop(): void
}

export function createResultSync(
  services: TuiServices,
  {
    dispatch,
    state,
    onRecorded,
  }: { dispatch: (...actions: AppAction[]) => void; state: () => AppState; onRecorded: () => void },
): ResultSync {
  /** Returns true if the saved result differs from the displayed one. */
  function loadResult(): boolean {
    const { task, run } = state()
    if (task === undefined || run?.outcome.kind === 'running') return false
    const result = services.lastResult(task.task)
    if (
      result === undefined ||
      (run?.outcome.kind === 'graded' && isSameReport(run.outcome.report, result.report))
    )
      return false
    dispatch({ kind: 'result', result, at: services.clock.now() })
    return true
  }

  function attempt(work: () => void): void {
    try {
      work()
    } catch (error) {
      dispatch({ kind: 'notice', text: formatError(error) })
    }
  }

  const stop = services.watchRecord(() =>
    attempt(() => {
      onRecorded()
      if (loadResult()) dispatch({ kind: 'notice', text: gradedElsewhere })
    }),
  )
  return {
    load: () => attempt(loadResult),
    getLatest(report) {
      let latest = report
      attempt(() => {
        latest = services.lastResult({ number: report.task })?.report ?? report
      })
      return latest
    },
    stop,
  }
}

/** Reports include their exact duration, so equal reports come from the same grading. */
function isSameReport(a: Report, b: Report): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

const gradedElsewhere = 'Your program was graded in another terminal.'
