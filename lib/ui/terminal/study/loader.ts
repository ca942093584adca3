import { formatError } from '../format-error.ts'
import type { AppAction } from '../reduce.ts'
import { getReport } from '../run/state.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'
import type { StudyTab } from './items.ts'

/** Opens the study screen, loading its content on first use. With a `tab`, it jumps to the graded task's items. */
export async function showStudy(
  services: TuiServices,
  { dispatch, state }: { dispatch: (...actions: AppAction[]) => void; state: () => AppState },
  tab?: StudyTab,
): Promise<void> {
  const { screen, study, run } = state()
  try {
    dispatch({ kind: 'notice', text: 'Loading the study material.' })
    const texts = study?.texts ?? (await services.studyTexts())
    // The user may have navigated away during the load.
    if (state().screen !== screen) return
    dispatch({ kind: 'notice', text: '' }, { kind: 'study', texts, seed: Math.floor(services.clock.now()) })
    if (tab && run)
      dispatch({ kind: 'study-about', tab, task: run.task, slug: getReport(run)?.mistakes[0]?.slug })
  } catch (error) {
    dispatch({ kind: 'notice', text: formatError(error) })
  }
}
