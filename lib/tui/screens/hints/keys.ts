import { bind, bindPair, type Keymap, unavailable, unless, withHelp } from '../../kit/keys/keymap.ts'
import { appKeys, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindEdit, bindGrade, requestHint } from '../task/bindings.ts'
import { getNextHint } from '../task/hints.ts'
import { getOpenTask } from '../task/state.ts'
import type { HintsState } from './state.ts'

export function getHintKeymap({ level }: HintsState, state: AppState): Keymap {
  const task = getOpenTask(state)
  const isRevealed = task.progress.hints.some((id) => id === task.hints[level - 1]?.id)
  const next = getNextHint(task)
  const browse = (by: number) => task.hints[level - 1 + by]?.level ?? level
  return {
    bindings: [
      unless(
        isRevealed && 'This hint is already revealed.',
        withHelp(
          'Reveal this hint',
          bind('answer', { kind: 'hint', level, reveals: true }, 'Reveal this hint', 'show it'),
        ),
      ),
      unless(
        !isRevealed && 'Press o to reveal this hint.',
        bind(
          'hint',
          next && !task.progress.hints.includes(next.id)
            ? requestHint(next)
            : unavailable('There are no more hints about the checks.'),
          'Show another hint (hints for failed checks come first)',
          'next hint',
        ),
      ),
      bind('back', { kind: 'pop' }, 'Close the hints', 'close'),
      bindPair('step', (by) => ({ kind: 'hint', level: browse(by), reveals: false }), 'browse'),
      bindEdit(task, state),
      bindGrade(task),
      ...scrolling,
      ...appKeys,
    ],
  }
}
