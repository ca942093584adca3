import type { Report } from '../../../grading/grade/report.ts'
import { errorSentence } from '../error-sentence.ts'
import type { AppAction } from '../reduce.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'

/** Keeps the screens true when the learner grades in another terminal, too. */
export type Following = {
  /** Shows the last result of the task that has been opened. */
  open(): void
  /** The report that holds now, of the task that this one is of. */
  latest(report: Report): Report
  stop(): void
}

export function createFollowing(
  services: TuiServices,
  {
    dispatch,
    state,
    recorded,
  }: { dispatch: (...actions: AppAction[]) => void; state: () => AppState; recorded: () => void },
): Following {
  /** Says whether there is another result than the one shown. */
  function show(): boolean {
    const { task, run } = state()
    if (task === undefined || run?.outcome.kind === 'running') return false
    const result = services.lastResult(task.task)
    if (result === undefined || (run?.outcome.kind === 'graded' && isSame(run.outcome.report, result.report)))
      return false
    dispatch({ kind: 'result', result, at: services.clock.now() })
    return true
  }

  function attempt(work: () => void): void {
    try {
      work()
    } catch (error) {
      dispatch({ kind: 'notice', text: errorSentence(error) })
    }
  }

  const stop = services.watchRecord(() =>
    attempt(() => {
      recorded()
      if (show()) dispatch({ kind: 'notice', text: gradedElsewhere })
    }),
  )
  return {
    open: () => attempt(show),
    latest(report) {
      let latest = report
      attempt(() => {
        latest = services.lastResult({ number: report.task })?.report ?? report
      })
      return latest
    },
    stop,
  }
}

/** No two gradings take equally long, to the last digit. */
function isSame(one: Report, other: Report): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}

const gradedElsewhere = 'Your program was graded in another terminal; this is the result.'
