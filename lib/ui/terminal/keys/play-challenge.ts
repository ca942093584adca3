import { listMovesLeft } from '../../../grading/challenges/rules.ts'
import type { MoveKind } from '../../../grading/grader/challenge.ts'
import { listActions } from '../../../grading/playground/actions.ts'
import { truncatePlan } from '../../../grading/scenarios/live-plan.ts'
import type { AppState } from '../state/app.ts'
import {
  type ChallengeState,
  getActionTime,
  getSelectedNode,
  getVerdict,
  type PlayState,
} from '../state/play.ts'
import { getFaults } from '../state/play-reduce.ts'
import { bind, bindAction, type KeyBinding } from './keymap.ts'

export const startChallenge = bind('challenge', 'challenge', 'Try a challenge: make the program fail', {
  label: 'challenge',
})

/** Keeps those of the playground's cluster bindings that the challenge allows, and gives every allowed fault a key. */
export function restrictToChallenge(
  bindings: KeyBinding[],
  play: PlayState,
  { spec }: ChallengeState,
): KeyBinding[] {
  const { faults } = spec
  const movesLeft = listMovesLeft(spec, truncatePlan(play.plan, getActionTime(play)))
  const node = getSelectedNode(play)
  const isCrashed = getFaults(play).nodeStates[node] === 'crashed'
  const drop = bind('drop', 'play-pick-message', 'Drop a message in flight', { label: 'drop a message' })
  const skew = bind(
    'skew',
    { kind: 'play-picker', picker: { kind: 'skew', index: 0 } },
    `Change the clock of ${node}`,
    { label: 'clock' },
  )
  const pick = (...meanings: KeyBinding['meaning'][]) =>
    bindings.filter(({ meaning }) => meanings.includes(meaning))
  /** A repair is free. A fault that is used up leaves the footer, and its key says why. */
  function offer(move: MoveKind, keys: KeyBinding[], isRepair = false): KeyBinding[] {
    const limit = faults[move]
    if (!limit) return []
    if (isRepair || movesLeft.includes(move)) return keys
    const feedback = { kind: 'illegal', rule: { kind: 'too-many', move, limit } } as const
    return keys.map((key) => ({ ...key, label: '', intent: { kind: 'play-feedback', feedback } }))
  }
  return [
    ...pick('move', 'open'),
    ...offer('partition', pick('partition'), getFaults(play).partitions.length > 0),
    ...offer('restart', pick('crash'), isCrashed),
    ...offer('crash', isCrashed ? [] : pick('crash')),
    ...offer('drop', [drop]),
    ...offer('skew', [skew]),
  ]
}

export function listChallengeBindings({ isScreenReader }: AppState, play: PlayState): KeyBinding[] {
  const isAnimated = !isScreenReader
  const hasWon = getVerdict(play)?.kind === 'won'
  const { challenges = [] } = play.grader
  const hasOthers = challenges.length > 1
  const unsolved = challenges.filter(({ slug }) => !play.challenge?.solved.includes(slug))
  const others = unsolved.filter((other) => other !== play.challenge?.spec)
  const suggestsNext = others.length > 0 && (hasWon || others.length === unsolved.length)
  return [
    bind('grade', { kind: 'play-judge', isAnimated }, 'Let the cluster recover, and check the goal', {
      label: hasWon ? '' : 'check',
      enabled: () => listActions(play.plan).length > 0 || 'Nothing has happened yet. Send a request first.',
    }),
    ...(hasWon ? [] : [bind('hint', 'play-hint', 'Show the hint', { label: 'hint' })]),
    bind('challenge', 'challenge', "Try this task's next challenge", {
      label: suggestsNext ? 'next challenge' : '',
      enabled: () => hasOthers || 'This task has no other challenge.',
    }),
    bindAction('play-retry', 'Retry the challenge', { label: hasWon ? 'retry' : '' }),
    bindAction({ kind: 'play-solution', isAnimated }, 'Show me a solution'),
  ]
}
