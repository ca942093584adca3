import type { StudyTexts } from '../../kit/store/services.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { taskSlot } from '../task/state.ts'
import { isComparison, type StudyTab } from './items.ts'
import { getOpenItem, type Measurement, openStudy, studySlot } from './state.ts'

export function loadStudy({ tab }: { tab: StudyTab }, { services, open, getState }: AppStore) {
  const task = taskSlot.find(getState())
  const last = studySlot.find(getState()) ?? studySlot.findClosed(getState())
  const isSwitchingTabs = studySlot.isOnTop(getState())
  return open('Loading the study material.', async () => {
    const texts = isSwitchingTabs && last ? last.texts : await services.studyTexts()
    // The last selection refers to the last texts, so it's kept only with them.
    const kept = last && listLanguages(last.texts) === listLanguages(texts) ? last : undefined
    return studySlot.push(
      openStudy(kept?.texts ?? texts, services.readPracticeHistory(), tab, task, kept),
      (stack) => (isSwitchingTabs ? stack.slice(0, -1) : stack),
    )
  })
}

const listLanguages = ({ mistakes }: StudyTexts): string => mistakes.map(({ language }) => language).join()

/** Opens one comparison, which starts to run. Closing it returns to the screen that asked for it. */
export function openComparison({ slug }: { slug: string }, { services, open }: AppStore) {
  return open('Loading the comparison.', async () => {
    const texts = await services.studyTexts()
    const comparison = texts.comparisons.find((item) => item.slug === slug)
    if (comparison === undefined) throw new Error(`Unknown comparison "${slug}".`)
    return studySlot.push({
      ...openStudy(texts, services.readPracticeHistory(), 'comparisons', undefined, undefined),
      selected: { comparisons: comparison },
      focus: 'reader',
      isOpenedDirectly: true,
    })
  })
}

/** Runs a comparison while it's open. */
export function createComparisonLoader({ services, dispatch, getState }: AppStore) {
  const select = () => {
    const study = studySlot.find(getState())
    const item = study && getOpenItem(study)
    return item && isComparison(item) && item
  }
  return createEffect(select, async (comparison, signal) => {
    const show = (measurement: Measurement | undefined) => {
      if (!signal.aborted) dispatch(studySlot.set({ measurement }))
    }
    show(undefined)
    try {
      const result = await services.runComparison(comparison, signal, (progress) =>
        show({ kind: 'running', progress }),
      )
      show({ kind: 'designs', result })
    } catch (error) {
      show({ kind: 'error', message: formatError(error) })
    }
  })
}
