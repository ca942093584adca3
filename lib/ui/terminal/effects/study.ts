import type { Comparison } from '../../../demos/compare/comparison.ts'
import type { AppState } from '../state/app.ts'
import { getDebrief, getReport } from '../state/run.ts'
import type { Measurement } from '../state/study.ts'
import { isComparison, type StudyItem, type StudyTab, type StudyTexts } from '../state/study-items.ts'
import { getOpenItem } from '../state/study-open.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Opens the study screen, loading its content on first use. */
export async function showStudy(
  services: TuiServices,
  store: AppStore,
  tab: StudyTab = 'interview',
): Promise<void> {
  const { dispatch, getState, notify } = store
  const { screen, study } = getState()
  try {
    notify('Loading the study material.')
    const texts = study?.texts ?? (await services.studyTexts())
    // The user may have navigated away during the load.
    if (getState().screen !== screen) return
    const item = findRelatedItem(getState(), texts, tab)
    dispatch({ kind: 'notice', text: '' }, { kind: 'study', start: { texts, tab, item } })
  } catch (error) {
    notify(formatError(error))
  }
}

/** The item that the learner's result points to, if any. */
function findRelatedItem(state: AppState, texts: StudyTexts, tab: StudyTab): StudyItem | undefined {
  const run = state.task && state.run
  if (tab === 'mistakes') return texts.mistakes.find(({ slug }) => slug === getReport(run)?.mistakes[0]?.slug)
  if (tab === 'interview')
    return texts.interview.find(({ question }) => question === getDebrief(run)?.question)
  return undefined
}

/** Call `sync` after each state change. It runs a comparison when it's opened, and cancels it when it's closed. */
export function createComparisonLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  let current: { item: Comparison; controller: AbortController } | undefined

  async function measure(item: Comparison, signal: AbortSignal): Promise<Measurement> {
    try {
      const result = await services.runComparison(item, signal, (progress) => {
        if (!signal.aborted) dispatch({ kind: 'study-measured', measurement: { kind: 'running', progress } })
      })
      return { kind: 'designs', result }
    } catch (error) {
      return { kind: 'error', message: formatError(error) }
    }
  }

  return {
    async sync() {
      const open = getOpenItem(getState())
      const item = open && isComparison(open) ? open : undefined
      if (item === current?.item) return
      current?.controller.abort()
      current = item && { item, controller: new AbortController() }
      if (current === undefined) return
      const { signal } = current.controller
      dispatch({ kind: 'study-measured', measurement: undefined })
      const measurement = await measure(current.item, signal)
      if (!signal.aborted) dispatch({ kind: 'study-measured', measurement })
    },
    close: () => current?.controller.abort(),
  }
}
