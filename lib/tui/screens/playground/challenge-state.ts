import { explainFailure } from '../../../analysis/explain/explain.ts'
import { toExplainedFailure } from '../../../analysis/propagation/failure.ts'
import { judgeChallenge } from '../../../playground/challenges/judge.ts'
import {
  addRecovery,
  createChallengePlan,
  getRecoveryMs,
  getVerdictTime,
} from '../../../playground/challenges/rules.ts'
import { type RunViewerState, selectValue } from '../../../render/viewer/viewer-state.ts'
import type { CheckResult } from '../../../report/report.ts'
import { Run } from '../../../rules/checks/run.ts'
import type { ChallengeState } from '../../kit/store/playground-services.ts'
import { applyWhyAction, type WhyAction, type WhyState } from '../../kit/store/why-state.ts'
import {
  getActionsKey,
  getClock,
  getVerdict,
  isTraceCurrent,
  type PlayFeedback,
  type PlayState,
} from './state.ts'

export type ChallengeAction =
  /** Without `isAnimated`, the clock jumps to the verdict. */
  | { kind: 'play-solution'; isAnimated: boolean }
  | { kind: 'play-judge' | 'play-hint' | 'play-retry' }
  /** The outcome that the actions with this key would have after the recovery. */
  | { kind: 'play-foreseen'; actions: string; isWon: boolean }
  | WhyAction

/** The recovery takes a few seconds at this speed, which is still slow enough to see a program heal. */
const recoverySpeed = 4

export function reduceChallenge(play: PlayState, action: ChallengeAction): PlayState {
  const { challenge, grader } = play
  if (challenge === undefined) return play
  const { spec, solution } = challenge
  const tab = play.tab === 'Program' ? 'Cluster' : play.tab
  const paused: PlayState = {
    ...play,
    tab,
    isPlaying: false,
    waitedMs: 0,
    speed: 1,
    feedback: undefined,
    pendingStep: undefined,
    picker: undefined,
  }
  const start = createChallengePlan(grader, spec)
  switch (action.kind) {
    case 'play-foreseen': {
      const solved = action.isWon ? [...new Set([...challenge.solved, spec.slug])] : challenge.solved
      const winningActions = action.isWon ? action.actions : undefined
      // The announcement takes the place of any feedback.
      const isNews = action.isWon && winningActions !== challenge.winningActions
      return {
        ...play,
        feedback: isNews ? undefined : play.feedback,
        challenge: { ...challenge, solved, winningActions },
      }
    }
    case 'why-select':
    case 'why-zoom':
    case 'why-recorded': {
      const { result } = challenge
      if (result?.why === undefined) return play
      const why = applyWhyAction(result.why, action, result.run)
      return { ...play, challenge: { ...challenge, result: { ...result, why } } }
    }
    case 'play-hint':
      return { ...play, feedback: getHint(play, challenge) }
    case 'play-retry': {
      const fresh = { ...challenge, result: undefined, isJudging: false, isDemo: false }
      return {
        ...paused,
        tab: 'Cluster',
        challenge: fresh,
        plan: start,
        at: start.until,
        reached: start.until,
        history: [],
      }
    }
    case 'play-judge': {
      const judging = { ...challenge, result: undefined, isJudging: true }
      const next = appendRecovery(paused, judging)
      return { ...next, at: next.plan.until, reached: next.plan.until }
    }
    case 'play-solution': {
      const at = action.isAnimated ? start.until : solution.until
      const demo = { ...challenge, result: undefined, isJudging: true, isDemo: true }
      return {
        ...paused,
        challenge: demo,
        plan: solution,
        at,
        reached: at,
        history: [],
        isPlaying: action.isAnimated,
      }
    }
  }
}

/** The recovery can be undone, but it isn't one of the learner's actions, so saved actions stay saved. */
function appendRecovery(play: PlayState, challenge: ChallengeState): PlayState {
  const plan = addRecovery(challenge.spec, play.plan)
  if (plan.until === play.plan.until) return { ...play, challenge }
  const history = [...play.history, { plan: play.plan, at: play.at, reached: play.reached }]
  const isWon = challenge.winningActions === getActionsKey(play)
  return {
    ...play,
    plan,
    history,
    savedHistory: play.savedHistory === play.history ? history : play.savedHistory,
    challenge: isWon ? { ...challenge, winningActions: getActionsKey({ ...play, plan }) } : challenge,
  }
}

function getHint(play: PlayState, { spec }: ChallengeState): PlayFeedback {
  if (spec.fixes && getVerdict(play)?.kind === 'won')
    return { kind: 'fix', text: spec.fixes.map(({ advice }) => advice).join(' ') }
  return { kind: 'hint', text: `${spec.hint} (:show plays a solution.)` }
}

/** While an attack is being watched, the clock runs faster after the last action. */
export function getSpeedup(play: PlayState): number {
  const { challenge, plan } = play
  if (!challenge?.isJudging) return 1
  const lastActionAt = getVerdictTime(challenge.spec, plan) - getRecoveryMs(challenge.spec)
  return getClock(play) >= lastActionAt ? recoverySpeed : 1
}

/** Judges the run once the clock has passed the recovery, whether or not the learner asked. */
export function settleChallenge(play: PlayState): PlayState {
  const { challenge, viewer, grader, plan } = play
  if (!challenge || challenge.result || !viewer || !isTraceCurrent(play)) return play
  const at = getVerdictTime(challenge.spec, plan)
  if (getClock(play) < at) return play
  const verdict = judgeChallenge(grader, challenge.spec, viewer.network.trace)
  // A learner who is only letting time pass shouldn't be interrupted by a miss.
  const stops = challenge.isJudging || verdict.kind === 'won'
  // The viewer's index grows if the clock runs on, but the explanation stays about the run that was judged.
  const run = new Run(viewer.network.trace)
  const why = verdict.kind === 'won' ? openWhy(challenge, verdict.symptom, run) : undefined
  const counts = verdict.kind === 'won' && !challenge.isDemo
  const solved = counts ? [...challenge.solved, challenge.spec.slug] : challenge.solved
  return {
    ...play,
    challenge: { ...challenge, solved, result: { at, verdict, run, why }, isJudging: false },
    isPlaying: play.isPlaying && !stops,
    tab: why ? 'Why' : play.tab,
    feedback: undefined,
  }
}

function openWhy({ program, listing }: ChallengeState, check: CheckResult, run: Run): WhyState {
  const explanation = explainFailure(check, run)
  // Our solution's code would spoil a task that the learner has yet to solve.
  const isComplete = program.kind === 'solution' && listing === undefined
  return { check, explanation, selected: explanation.opensOn, isComplete }
}

/** Call it when the actions change, because the verdict was about the old ones. */
export function discardVerdict(play: PlayState): PlayState {
  return {
    ...play,
    isPlaying: play.isPlaying && !play.challenge?.isJudging,
    challenge: play.challenge && { ...play.challenge, result: undefined, isJudging: false },
  }
}

/** After a win, the panes show the symptom as they would a failed check. */
export function getShownViewer(play: PlayState): RunViewerState | undefined {
  const { viewer } = play
  const verdict = getVerdict(play)
  const why = play.challenge?.result?.why
  if (viewer === undefined || verdict?.kind !== 'won' || why === undefined) return viewer
  const focus = toExplainedFailure(why.check, why.explanation, viewer.network)
  return selectValue({ ...viewer, focus }, focus.value ?? viewer.flow.value)
}
