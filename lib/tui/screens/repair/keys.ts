import type { GradeResult } from '../../../grading/grade/result.ts'
import { findBreakingAttack, judgeRepair, mayHaveFlaw } from '../../../playground/repair/check-repair.ts'
import { bind, type Keymap, unavailable, unless, withoutKey } from '../../kit/keys/keymap.ts'
import { appKeys, back, bindChallengeList, scrolling } from '../../kit/keys/shared-bindings.ts'
import type { StackChange } from '../../kit/store/reduce.ts'
import type { AppState } from '../../kit/store/state.ts'
import { attackRepair, watchAttack } from '../playground/challenge-state.ts'
import { showPlayground } from '../playground/reduce.ts'
import { restoreRun } from '../run/reduce.ts'
import { runSlot } from '../run/slot.ts'
import { trackSlot } from '../track/state.ts'
import { isChecking, type RepairState, recheck, repairSlot } from './state.ts'

export function getRepairKeymap(screen: RepairState, state: AppState): Keymap {
  const { repair, result, showsFix } = screen
  const { task, file } = repair
  const grading = result?.grading
  const line = result?.kind === 'build-error' ? result.grading.report.line : undefined
  const attack = findBreakingAttack(result)
  const hasFailingRun = grading?.featuredRun !== undefined && grading.report.verdict !== 'passed'
  const title = `${task.number} Your repair`
  const [check, hint, attackCopy] = listRepairBindings(screen, state)
  const isAccepted = result && judgeRepair(result) === 'repaired'
  return {
    bindings: [
      unless(
        state.editorError,
        bind('edit', { kind: 'edit', file, line }, 'Edit your copy, then check it', 'edit'),
      ),
      bind(
        'watch',
        attack
          ? () => showPlayground(watchAttack(repair, attack, !state.isScreenReader), state)
          : unavailable('There is no attack to watch.'),
        'Watch the attack that breaks your copy',
        `watch ${attack?.author === 'ours' ? 'our' : 'your'} attack`,
      ),
      isAccepted ? attackCopy : hint,
      ...(state.stack.length > 1 ? [back] : []),
      unless(
        hasFailingRun &&
          !showsFix &&
          mayHaveFlaw(result) &&
          'The failed check could give away the fix. Press h to see both.',
        bind(
          'open',
          grading && hasFailingRun
            ? () => runSlot.push({ run: restoreRun(showsFix ? grading : withoutLikelyCause(grading)), title })
            : unavailable('There is no failing run to show.'),
          `See why your copy fails task ${task.number}`,
          'see why',
        ),
      ),
      isAccepted ? hint : attackCopy,
      check,
      ...(trackSlot.find(state) ? [withoutKey(bindChallengeList(task))] : []),
      ...scrolling,
      ...appKeys,
    ],
  }
}

/** `g`, `h` and `a`, which also work on the screens that a repair opens. */
export function listRepairBindings(screen: RepairState, state: AppState) {
  const { repair, result } = screen
  const returnAnd = ({ kind, apply }: StackChange): StackChange => ({
    kind,
    apply: (latest) => apply(repairSlot.reveal().apply(latest)),
  })
  const isShown = screen.showsFix && repairSlot.isOnTop(state)
  const attack =
    result?.kind === 'built'
      ? () => returnAnd(showPlayground(attackRepair(repair, result.bundle), state))
      : unavailable('Fix the error first.')
  return [
    bind('grade', returnAnd(recheck), 'Check your copy again', 'check again'),
    bind(
      'hint',
      returnAnd(repairSlot.set({ showsFix: !isShown })),
      `${isShown ? 'Hide' : 'Show'} the fix`,
      isShown ? 'hide fix' : 'show fix',
    ),
    // A check that ended after a win would record the copy as repaired again.
    unless(
      isChecking(screen) && 'Your copy is still being checked.',
      bind('challenge', attack, 'Try to break your copy', 'attack it'),
    ),
  ] as const
}

/** A likely cause comes with its fix. */
function withoutLikelyCause(grading: GradeResult): GradeResult {
  const { report } = grading
  const explanation = report.explanation && { ...report.explanation, cause: undefined }
  return { ...grading, report: { ...report, mistakes: [], explanation } }
}
