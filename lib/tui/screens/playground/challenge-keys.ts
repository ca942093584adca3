import { listMovesLeft } from '../../../playground/challenges/rules.ts'
import { listActions } from '../../../playground/play/actions.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import type { MoveKind } from '../../../rules/grader/challenge.ts'
import { truncatePlan } from '../../../rules/scenarios/live-plan.ts'
import {
  bind,
  bindAction,
  hide,
  type KeyBinding,
  unavailable,
  unless,
  withHelp,
} from '../../kit/keys/keymap.ts'
import { bindChallengeList } from '../../kit/keys/shared-bindings.ts'
import type { ChallengeState } from '../../kit/store/playground-services.ts'
import type { AppState } from '../../kit/store/state.ts'
import { trackSlot } from '../track/state.ts'
import { confirmDiscard } from './choices.ts'
import { getFaults, playSlot } from './reduce.ts'
import { getActionTime, getSelectedNode, getVerdict, hasError, type PlayState } from './state.ts'

const { send } = playSlot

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
  const drop = bind('drop', send({ kind: 'play-pick-message' }), 'Drop a message in flight', 'drop a message')
  const skew = bind(
    'skew',
    send({ kind: 'play-picker', picker: { kind: 'skew', index: 0 } }),
    `Change the clock of ${node}`,
    'clock',
  )
  const pick = (...meanings: KeyBinding['meaning'][]) =>
    bindings.filter(({ meaning }) => meanings.includes(meaning))
  /** Ending a fault is free. A fault that is used up leaves the footer, and its key says why. */
  function offer(move: MoveKind, keys: KeyBinding[], isFree = false): KeyBinding[] {
    const limit = faults[move]
    if (!limit) return []
    if (isFree || movesLeft.includes(move)) return keys
    const feedback = { kind: 'illegal', rule: { kind: 'too-many', move, limit } } as const
    return keys.map((key) => hide({ ...key, intent: send({ kind: 'play-feedback', feedback }) }))
  }
  return [
    ...pick('move', 'open'),
    ...offer('partition', pick('partition'), getFaults(play).partitions.length > 0),
    ...offer('restart', pick('crash'), isCrashed),
    ...offer('crash', isCrashed ? [] : pick('crash')),
    ...offer('drop', [play.feedback?.kind === 'nothing-in-flight' ? hide(drop) : drop]),
    ...offer('skew', [skew]),
  ]
}

export function listChallengeBindings(state: AppState, play: PlayState): KeyBinding[] {
  const isAnimated = !state.isScreenReader
  const hasWon = getVerdict(play)?.kind === 'won'
  const { challenges = [] } = play.grader
  const unsolved = challenges.filter(({ slug }) => !play.challenge?.solved.includes(slug))
  const others = unsolved.filter((other) => other !== play.challenge?.spec)
  const isSolved = hasWon || others.length === unsolved.length
  const suggestsNext = others.length > 0 && isSolved
  const showIf = (isShown: boolean, binding: KeyBinding) => (isShown ? binding : hide(binding))
  const { task, challenge } = play
  const next = challenges.length > 1 && cycle(challenges, challenge?.spec, 1)
  const check = unless(
    listActions(play.plan).length === 0 && 'Nothing has happened yet. Send a request first.',
    withHelp(
      'Check the goal',
      bind('grade', send({ kind: 'play-judge' }), 'Let the cluster recover, and check the goal', 'check'),
    ),
  )
  const openNext = bind(
    'challenge',
    next
      ? { kind: 'challenge', task, slug: next.slug, ownFile: challenge?.ownFile }
      : unavailable('This task has no other challenge.'),
    "Try this task's next challenge",
    'next challenge',
  )
  const offersFix = hasWon && challenge?.spec.fixes !== undefined
  const fix = bind('hint', send({ kind: 'play-hint' }), 'Reveal the fix', 'show fix')
  const hint = bind('hint', send({ kind: 'play-hint' }), 'Show the hint', 'hint')
  const openOther = next || !trackSlot.find(state) ? openNext : bindChallengeList(task)
  const retry = bindAction(send({ kind: 'play-retry' }), 'Retry the challenge', 'retry')
  const solution = bindAction(send({ kind: 'play-solution', isAnimated }), 'Show me a solution')
  return [
    showIf(!getVerdict(play) && !hasError(play), check),
    offersFix
      ? showIf(play.feedback?.kind !== 'fix', fix)
      : showIf(!hasWon && play.feedback?.kind !== 'hint', hint),
    showIf(suggestsNext, confirmDiscard(play, 'Go to another challenge', openOther)),
    showIf(hasWon, confirmDiscard(play, 'Start over', retry)),
    confirmDiscard(play, 'Play the solution', solution),
  ]
}
