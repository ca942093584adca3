import { findBreakingAttack } from '../../../submission/check-repair.ts'
import { bind, type Keymap, unavailable, unless } from '../../kit/keys/keymap.ts'
import { appKeys, back, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { watchAttack } from '../playground/challenge-state.ts'
import { restoreRun } from '../run/reduce.ts'
import { bindChallengeList } from '../task/bindings.ts'
import type { RepairState } from './state.ts'

export function getRepairKeymap({ repair, result }: RepairState, state: AppState): Keymap {
  const { task, file } = repair
  const grading = result?.grading
  const line = result?.kind === 'build-error' ? result.grading.report.line : undefined
  const attack = findBreakingAttack(result)
  const hasFailingRun = grading?.featuredRun !== undefined && grading.report.verdict !== 'passed'
  const title = `${task.number} Your repair`
  return {
    bindings: [
      unless(
        state.editorError,
        bind('edit', { kind: 'edit', file, line }, 'Edit your copy, then check it', 'edit'),
      ),
      bind(
        'watchAttack',
        attack
          ? () => ({ kind: 'playground-opened', setup: watchAttack(repair, attack, !state.isScreenReader) })
          : unavailable('There is no attack to watch.'),
        'Watch the attack that breaks your copy',
        `watch ${attack?.author === 'ours' ? 'our' : 'your'} attack`,
      ),
      ...(state.stack.length > 1 ? [back] : []),
      bind(
        'open',
        grading && hasFailingRun
          ? () => ({ kind: 'push', screen: { kind: 'run', run: restoreRun(grading, 0), title } })
          : unavailable('There is no failing run to show.'),
        `See why your copy fails task ${task.number}`,
        'see why',
      ),
      bind('grade', 'repair-check', 'Check your copy again', 'check again'),
      ...(state.stack[0]?.kind === 'track' ? [bindChallengeList(task)] : []),
      ...scrolling,
      ...appKeys,
    ],
  }
}
