import { findBreakingAttack } from '../../../playground/repair/check-repair.ts'
import { bind, type Keymap, unavailable, unless } from '../../kit/keys/keymap.ts'
import { appKeys, back, bindChallengeList, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { watchAttack } from '../playground/challenge-state.ts'
import { showPlayground } from '../playground/reduce.ts'
import { restoreRun } from '../run/reduce.ts'
import { runSlot } from '../run/slot.ts'
import { trackSlot } from '../track/state.ts'
import { type RepairState, recheck } from './state.ts'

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
          ? () => showPlayground(watchAttack(repair, attack, !state.isScreenReader), state)
          : unavailable('There is no attack to watch.'),
        'Watch the attack that breaks your copy',
        `watch ${attack?.author === 'ours' ? 'our' : 'your'} attack`,
      ),
      ...(state.stack.length > 1 ? [back] : []),
      bind(
        'open',
        grading && hasFailingRun
          ? () => runSlot.push({ run: restoreRun(grading, 0), title })
          : unavailable('There is no failing run to show.'),
        `See why your copy fails task ${task.number}`,
        'see why',
      ),
      bind('grade', recheck, 'Check your copy again', 'check again'),
      ...(trackSlot.find(state) ? [bindChallengeList(task)] : []),
      ...scrolling,
      ...appKeys,
    ],
  }
}
