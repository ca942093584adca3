import { bind, type KeyBinding, type Keymap, unless } from '../../kit/keys/keymap.ts'
import { addNextStep, bindNextStep, noNextStep } from '../../kit/keys/next-step.ts'
import { appKeys, back, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { hasPassed } from '../run/keys.ts'
import { bindEdit } from '../task/bindings.ts'
import { getOpenTask, type TaskState } from '../task/state.ts'
import { isGoTask, listOwnAccesses, startRaceCheck } from './state.ts'

const checkRaces = bind('races', startRaceCheck, 'Look for data races, outside the sandbox', 'races')

/** A grading takes every core, which would keep the check from sending its requests in bursts. */
function describeRegrading({ regrading }: TaskState): string | false {
  return regrading === 'running' && "Grading hasn't finished."
}

/** The key that checks a result for races. There's none without the extras, or for a language other than Go. */
export function listRaceKeys(task: TaskState, { canCheckRaces }: AppState): KeyBinding[] {
  if (!canCheckRaces || !isGoTask(task)) return []
  const reason = task.run?.outcome.kind === 'running' ? "Grading hasn't finished." : 'Pass this task first.'
  return [unless(hasPassed(task.run) ? describeRegrading(task) : reason, checkRaces)]
}

/** The editor opens at the race, if the program as it is now has one. */
export function bindRaceEdit(task: TaskState, state: AppState): KeyBinding | undefined {
  const [access] = listOwnAccesses(task)
  if (access === undefined) return undefined
  return { ...bindEdit(task, state, access), label: `edit line ${access.line}` }
}

export function getRacesKeymap(state: AppState): Keymap {
  const task = getOpenTask(state)
  const isChecking = task.raceCheck?.status.kind === 'checking'
  const bindings = [
    ...(isChecking ? [bind('back', 'back', 'Cancel the check', 'cancel')] : []),
    bindRaceEdit(task, state) ?? bindEdit(task, state),
    unless(isChecking ? 'The check is already running.' : describeRegrading(task), {
      ...checkRaces,
      label: 'check again',
    }),
    ...(isChecking ? [] : [back]),
    ...appKeys,
    ...scrolling,
  ]
  return addNextStep(
    { bindings },
    isChecking ? noNextStep : bindNextStep('back', 'Return to the result', 'result'),
  )
}
