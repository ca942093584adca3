import { bind, type Keymap } from '../../terminal/keys/keymap.ts'
import { appKeys, scrolling } from '../../terminal/keys/shared-bindings.ts'
import { bindEdit, bindGrade, bindNextTask } from '../../terminal/keys/task-bindings.ts'
import type { AppState } from '../../terminal/state/app.ts'
import type { TaskState } from '../task/state/task.ts'

export function getSolutionKeymap(task: TaskState, state: AppState): Keymap {
  const close = bind('back', 'pop', 'Return to the result', 'close')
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
