import { listActions } from '../../../grading/playground/actions.ts'
import type { AppState } from '../state/app.ts'
import { type ChallengeState, getSelectedNode, getVerdict, type PlayState } from '../state/play.ts'
import { getFaults } from '../state/play-reduce.ts'
import { bind, bindAction, type KeyBinding } from './keymap.ts'

export const startChallenge = bind('challenge', 'challenge', 'Start a challenge: break the program', {
  label: 'challenge',
})

/** Keeps those of the playground's cluster bindings that the challenge allows, and gives every allowed fault a key. */
export function restrictToChallenge(
  bindings: KeyBinding[],
  play: PlayState,
  { spec: { faults } }: ChallengeState,
): KeyBinding[] {
  const node = getSelectedNode(play)
  const isCrashed = getFaults(play).nodeStates[node] === 'crashed'
  const allowed = [
    'move',
    'open',
    faults.partition ? 'partition' : '',
    faults.restart || (faults.crash && !isCrashed) ? 'crash' : '',
  ]
  const drop = bind('drop', 'play-pick-message', 'Drop a message in flight', { label: 'drop a message' })
  const skew = bind(
    'skew',
    { kind: 'play-picker', picker: { kind: 'skew', index: 0 } },
    `Change the clock of ${node}`,
    { label: 'clock' },
  )
  return [
    ...bindings.filter(({ meaning }) => meaning && allowed.includes(meaning)),
    ...(faults.drop ? [drop] : []),
    ...(faults.skew ? [skew] : []),
  ]
}

export function listChallengeBindings({ isScreenReader }: AppState, play: PlayState): KeyBinding[] {
  const isAnimated = !isScreenReader
  const hasWon = getVerdict(play)?.kind === 'won'
  const hasOthers = (play.grader.challenges?.length ?? 0) > 1
  return [
    bind('grade', { kind: 'play-judge', isAnimated }, 'Let the cluster recover, and check the goal', {
      label: hasWon ? '' : 'check',
      enabled: () => listActions(play.plan).length > 0 || 'Nothing has happened yet. Send a request first.',
    }),
    ...(hasWon ? [] : [bind('hint', 'play-hint', 'Show the hint', { label: 'hint' })]),
    bind('challenge', 'challenge', "Start this task's next challenge", {
      label: hasWon ? 'next challenge' : '',
      enabled: () => hasOthers || 'This task has no other challenge.',
    }),
    bindAction('play-retry', 'Retry the challenge from the start', { label: hasWon ? 'retry' : '' }),
    bindAction({ kind: 'play-solution', isAnimated }, 'Show me a solution'),
  ]
}
