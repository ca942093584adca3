import { bind, hide, type KeyBinding, type Keymap } from '../kit/keys/keymap.ts'
import { addNextStep } from '../kit/keys/next-step.ts'
import { bindChallenge, bindTable, listClosedTaskBindings } from '../kit/keys/shared-bindings.ts'
import type { AppState } from '../kit/store/state.ts'
import { gossipSlot } from '../screens/gossip/state.ts'
import { hintsSlot } from '../screens/hints/state.ts'
import { racesSlot } from '../screens/races/state.ts'
import { resultSlot } from '../screens/result/state.ts'
import { runSlot } from '../screens/run/slot.ts'
import { solutionSlot } from '../screens/solution/state.ts'
import { stepperSlot } from '../screens/stepper/state.ts'
import { studySlot } from '../screens/study/state.ts'
import { tableSlot } from '../screens/table/state.ts'
import { bindEdit, bindGrade, bindHint } from '../screens/task/bindings.ts'
import { taskSlot } from '../screens/task/state.ts'
import { getSelectedEntry, trackSlot } from '../screens/track/state.ts'

/** These show more about the screen that opened them, and hold no work of the learner's that a key could discard. */
const detailSlots = [
  resultSlot,
  racesSlot,
  runSlot,
  stepperSlot,
  hintsSlot,
  solutionSlot,
  studySlot,
  tableSlot,
  gossipSlot,
]

/** Adds the keys of the task that a screen is about, unless the screen binds them itself. */
export function addInheritedKeys(keymap: Keymap, state: AppState): Keymap {
  if (keymap.typed) return keymap
  const inherited = listOwnerBindings(state).filter(
    ({ meaning }) => !keymap.bindings.some((own) => own.meaning === meaning),
  )
  const bindings = [...keymap.bindings, ...inherited.map(hide)]
  return addNextStep({ ...keymap, bindings }, bindNewResult(state))
}

/** A save doesn't interrupt the stepper or a hint, so its result is their next step. */
function bindNewResult(state: AppState): KeyBinding | undefined {
  const owner = state.stack.findLast((screen) => !stepperSlot.is(screen) && !hintsSlot.is(screen))
  const coversResult = owner !== undefined && resultSlot.is(owner) && !resultSlot.isOnTop(state)
  if (!coversResult || taskSlot.find(state)?.regrading !== 'unseen') return undefined
  return bind('open', resultSlot.reveal(), 'Show the new result', 'new result')
}

function listOwnerBindings(state: AppState): readonly KeyBinding[] {
  const owner = state.stack.findLast((screen) => !detailSlots.some(({ is }) => is(screen)))
  // A task without a table plays another task's, and the keys act on the task in the title.
  const tableTask = tableSlot.find(state)?.request.task
  if (owner && taskSlot.is(owner)) {
    const { task } = owner
    if (tableTask && tableTask.number !== task.number) return listClosedTaskBindings(tableTask, state)
    return [bindGrade(owner), bindHint(owner), bindTable(task), bindEdit(owner, state), bindChallenge(task)]
  }
  // The study material that the list opens is about all tasks.
  if (!owner || !trackSlot.is(owner) || studySlot.find(state)) return []
  const selected = tableTask ?? getSelectedEntry(owner)?.task
  return selected ? listClosedTaskBindings(selected, state) : []
}
