import { bind, bindPair, type Keymap, unless } from '../../kit/keys/keymap.ts'
import { bindNextStep } from '../../kit/keys/next-step.ts'
import { appKeys, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindEdit, bindGrade, bindNextTask } from '../task/bindings.ts'
import type { TaskState } from '../task/state.ts'
import { type SolutionState, solutionSlot } from './state.ts'

export function getSolutionKeymap(
  { designs, index }: SolutionState,
  task: TaskState,
  state: AppState,
): Keymap {
  const close = bind('back', { kind: 'pop' }, 'Return to the result', 'close')
  const switchDesign = unless(
    designs.length === 1 && 'This task has no other design.',
    bindPair(
      'tab',
      (by) => solutionSlot.set({ index: (index + by + designs.length) % designs.length }),
      'design',
    ),
  )
  return {
    bindings: [
      // The action list already has a row for Esc.
      bindNextStep(close.intent, '', 'result'),
      switchDesign,
      close,
      bindNextTask(task, state),
      bindEdit(task, state),
      bindGrade(task),
      ...scrolling,
      ...appKeys,
    ],
  }
}
