import { bind, type Keymap } from '../../kit/keys/keymap.ts'
import { appKeys, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindEdit, bindGrade, bindNextTask } from '../task/bindings.ts'
import type { TaskState } from '../task/state.ts'

export function getSolutionKeymap(task: TaskState, state: AppState): Keymap {
  const close = bind('back', { kind: 'pop' }, 'Return to the result', 'close')
  return {
    bindings: [
      close,
      bindNextTask(task, state),
      bindEdit(task, state),
      bindGrade(task),
      ...scrolling,
      ...appKeys,
    ],
  }
}
