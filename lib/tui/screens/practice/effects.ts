import type { InterviewQuestion } from '../../../course/study/interview.ts'
import {
  advanceSitting,
  type Sitting,
  type SittingAction,
  startSitting,
} from '../../../course/study/sitting.ts'
import { allTasks } from '../../../course/track/load.ts'
import type { AppStore } from '../../kit/store/store.ts'
import { studySlot } from '../study/state.ts'
import { practiceSlot } from './state.ts'

export function openPractice(
  { questions }: { questions: InterviewQuestion[] },
  { services, dispatch, open, getState }: AppStore,
) {
  // Otherwise, keys would still go to the search field after the sitting.
  dispatch(studySlot.send({ kind: 'study-focus', focus: 'list' }))
  // The learner may have opened the study material in the middle of a sitting, which then continues.
  const unfinished = practiceSlot.find(getState())
  if (unfinished)
    return dispatch(
      practiceSlot.raise(() => unfinished),
      { kind: 'notice', text: 'End this sitting before you start another.' },
    )
  return open('', async () =>
    practiceSlot.push({
      sitting: startSitting(questions, services.readPracticeHistory()),
      tasks: allTasks(services.track),
      challenges: await services.listChallenges(),
      selected: 0,
    }),
  )
}

/** A rating that can't be saved gets a notice, and the sitting goes on. */
export function applyAction(
  before: Sitting,
  action: SittingAction,
  selected: number,
  { services, dispatch, tryOrNotify }: AppStore,
): void {
  const { sitting, rating } = advanceSitting(before, action)
  if (rating)
    tryOrNotify(() => {
      services.recordRating(rating)
      dispatch(studySlot.send({ kind: 'study-rated', history: services.readPracticeHistory() }))
    })
  const isSummaryEmpty =
    sitting.stage.kind === 'summary' && sitting.results.size === 0 && sitting.upcoming.length === 0
  dispatch(isSummaryEmpty ? { kind: 'pop' } : practiceSlot.set({ sitting, selected }))
}
