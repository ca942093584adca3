import { errorSentence } from '../error-sentence.ts'
import type { AppAction } from '../reduce.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'

/** Opens the study material, which is fetched when it is first asked for. */
export type Studying = {
  open(): void
  /** At what there is on this shelf about the task that was graded, or about the mistake that was recognised. */
  readAbout(shelf: 'interview' | 'mistakes' | 'concepts'): void
}

export function createStudying(
  services: TuiServices,
  { dispatch, state }: { dispatch: (...actions: AppAction[]) => void; state: () => AppState },
): Studying {
  const say = (text: string) => dispatch({ kind: 'notice', text })

  /** `then` says where in it to go. */
  function open(...then: AppAction[]): void {
    const seed = Math.floor(services.clock.now())
    const { screen, study } = state()
    if (study !== undefined) {
      dispatch({ kind: 'study', seed }, ...then)
      return
    }
    say(fetching)
    services.studyTexts().then(
      (texts) => {
        // Whoever did not want to wait is somewhere else by now.
        if (state().screen !== screen) return
        dispatch({ kind: 'notice', text: '' }, { kind: 'study', texts, seed }, ...then)
      },
      (error: unknown) => say(errorSentence(error)),
    )
  }

  return {
    open: () => open(),
    readAbout(shelf) {
      const { run } = state()
      if (run === undefined) return
      const slug = run.outcome.kind === 'graded' ? run.outcome.report.mistakes[0]?.slug : undefined
      open({ kind: 'study-about', shelf, task: run.task, slug })
    },
  }
}

const fetching = 'Fetching the study material…'
