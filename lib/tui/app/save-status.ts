import type { SaveStatus } from '../kit/components/screen.tsx'
import type { Theme } from '../kit/hooks/use-theme.ts'
import type { AppState } from '../kit/store/state.ts'
import { hintsSlot } from '../screens/hints/state.ts'
import { playSlot } from '../screens/playground/reduce.ts'
import { racesSlot } from '../screens/races/state.ts'
import { resultSlot } from '../screens/result/state.ts'
import { runSlot } from '../screens/run/slot.ts'
import { getReport } from '../screens/run/state.ts'
import { stepperSlot } from '../screens/stepper/state.ts'
import { tableSlot } from '../screens/table/state.ts'
import { leadsToResult, taskSlot } from '../screens/task/state.ts'

const outdated = 'outdated result'

/** Relates the result on display to the learner's file. It's decided here so that no screen can leave it out. */
export function describeSaveStatus(state: AppState, theme: Theme): SaveStatus {
  const { paint } = theme
  // The stepper and the hints are about the result of the screen below them.
  const owner = state.stack.findLast((screen) => !stepperSlot.is(screen) && !hintsSlot.is(screen))
  const task = taskSlot.find(state)
  if (owner === undefined) return {}
  if (playSlot.is(owner))
    return playSlot.find(state)?.isOutdated ? { mark: paint('warn', 'outdated program') } : {}
  if (racesSlot.is(owner) && task?.raceCheck?.isOutdated && !hintsSlot.isOnTop(state))
    return { mark: paint('warn', outdated) }
  const table = tableSlot.find(state)
  const isAboutTable = owner === table || (runSlot.is(owner) && !owner.example)
  if (isAboutTable && table?.isDue && table.result) return { mark: paint('warn', 'outdated program') }
  // The hints can also cover another program's run.
  const showsResult = owner === task || resultSlot.is(owner) || hintsSlot.isOnTop(state)
  return describeTaskStatus(state, showsResult, theme)
}

/** How far the open task's grading is behind its file. Only with `showsResult` can it say that the result is outdated. */
function describeTaskStatus(state: AppState, showsResult: boolean, { paint, symbols }: Theme): SaveStatus {
  const task = taskSlot.find(state)
  if (task === undefined) return {}
  const isOnPage = taskSlot.isOnTop(state) || resultSlot.isOnTop(state)
  const { run, isOutdated, regrading, buildError } = task
  const resultKey = leadsToResult(task) ? 'enter' : ':result'
  const news = taskSlot.isOnTop(state) ? `${resultKey} shows the new result` : 'go back for the new result'
  const parts = [
    showsResult && isOutdated && run && paint('warn', outdated),
    regrading === 'running' && paint('accent', `grading${symbols.ellipsis}`),
    regrading === 'unseen' && (isOutdated || isOnPage) && paint('accent', news),
  ].filter(Boolean)
  const needsWork = taskSlot.isOnTop(state) || (getReport(run)?.verdict ?? 'passed') !== 'passed'
  return {
    mark: parts.join(symbols.separator),
    tip: isOnPage && needsWork ? paint('quiet', 'save to grade') : undefined,
    error: isOnPage && buildError ? paint('bad', `${symbols.failed} ${buildError.message}`) : undefined,
  }
}
