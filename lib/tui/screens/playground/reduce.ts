import { UserError } from '../../../common/user-error.ts'
import { completeRequest, findBrokenRule } from '../../../playground/challenges/rules.ts'
import { listRequests, repeatSetup, replaceSetup, sendRequest } from '../../../playground/play/requests.ts'
import { createLiveViewer, getClusterStatus, updateLiveViewer } from '../../../render/viewer/live-viewer.ts'
import type { PlaybackAction } from '../../../render/viewer/playback.ts'
import { cycle, reduceViewer } from '../../../render/viewer/viewer-actions.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { getActiveFaults } from '../../../rules/scenarios/active-faults.ts'
import { applyAction, type LiveAction } from '../../../rules/scenarios/live-plan.ts'
import { branchFromTrace } from '../../../rules/scenarios/messages.ts'
import type { Body } from '../../../simulator/protocol/message.ts'
import { isWrite } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { PlaygroundSetup } from '../../kit/store/playground-services.ts'
import type { StackChange } from '../../kit/store/reduce.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'
import { type ChallengeAction, discardVerdict, reduceChallenge, settleChallenge } from './challenge-state.ts'
import { moveClock, stepClock, stepForward, tickPlayground } from './clock.ts'
import type { Picker } from './picker.ts'
import {
  getActionTime,
  getClock,
  getSelectedNode,
  isAtAbnormalEnd,
  listPlayTabs,
  openPlayground,
  type PlayFeedback,
  type PlayState,
  type RunSummary,
} from './state.ts'

export type PlayAction =
  | PlaybackAction
  | { kind: 'play-trace'; trace: Trace; plan: Plan; revision: number }
  | { kind: 'play-error'; error: PlayState['error'] }
  | { kind: 'play-feedback'; feedback: PlayFeedback }
  | { kind: 'play-act'; action: LiveAction }
  | { kind: 'play-send'; body: Body; readsFirst: boolean }
  | { kind: 'play-setup'; body: Body }
  | { kind: 'play-picker'; picker: Picker | undefined }
  | { kind: 'play-program'; isReference: boolean }
  | { kind: 'play-pause' }
  | { kind: 'play-traffic' | 'play-undo' | 'play-reload' | 'play-pick-message' | 'play-next-message' }
  | { kind: 'play-skip' | 'play-speed' | 'play-node' | 'play-value' | 'play-tab'; by: 1 | -1 }
  | ChallengeAction

const skipMs = 1000
const maxUndos = 100
/** The slowest speed stretches a 10 ms message over several frames. */
const minSpeed = 1 / 64
const maxSpeed = 8

export const playSlot = createSlot('play', reducePlay)

/** Replaces any open playground, because one challenge can lead straight to another. */
export function showPlayground(setup: PlaygroundSetup, { isScreenReader }: AppState): StackChange {
  const play = openPlayground({ ...setup, isPlaying: setup.isPlaying && !isScreenReader })
  return playSlot.push(play, (stack) => stack.filter((screen) => !playSlot.is(screen)))
}

function reducePlay(play: PlayState, action: PlayAction): PlayState {
  const settled = settleChallenge(applyPlayAction(play, action))
  const next: PlayState = listPlayTabs(settled).includes(settled.tab)
    ? settled
    : { ...settled, tab: 'Cluster' }
  const { viewer } = next
  // While the trace catches up, the viewer stays on the last complete frame.
  if (!viewer || next.shown?.plan !== next.plan || viewer.at === getClock(next)) return next
  return { ...next, viewer: updateLiveViewer(viewer, viewer.network.trace, getClock(next)) }
}

function applyPlayAction(play: PlayState, action: PlayAction): PlayState {
  const { viewer, picker } = play
  const paused = { ...play, isPlaying: false, pendingStep: undefined, feedback: undefined }
  switch (action.kind) {
    case 'tick':
      return tickPlayground(play, action.elapsedMs)
    case 'play-trace':
      return showTrace(play, action)
    case 'play-error':
      return { ...paused, error: action.error }
    case 'play-feedback':
      return {
        ...play,
        savedHistory: action.feedback.kind === 'saved' ? play.history : play.savedHistory,
        feedback: action.feedback,
        picker: undefined,
      }
    case 'play-act': {
      const next = act(play, (plan) => applyUserAction(play, plan, action.action))
      const showsActions = play.tab === 'Cluster' || play.tab === 'Actions'
      return next.feedback || showsActions
        ? next
        : { ...next, feedback: { kind: 'acted', action: action.action } }
    }
    case 'play-send': {
      // A table that stayed on another key would hide the write.
      const following =
        viewer?.flow.value?.record && isWrite(action.body) ? { ...viewer, isFollowing: true } : viewer
      return act({ ...play, viewer: following }, (plan) =>
        sendRequest(play.grader, plan, getSelectedNode(play), action.body, { readsFirst: action.readsFirst }),
      )
    }
    case 'play-setup': {
      const next = act(play, (plan) => replaceSetup(plan, action.body))
      return { ...next, feedback: next.feedback ?? { kind: 'set-up', body: action.body } }
    }
    case 'play-picker':
      return { ...play, picker: action.picker, waitedMs: 0, feedback: undefined }
    case 'play-pick-message':
      return stepForward(paused, 'message')
    case 'play-next-message':
      return stepForward({ ...paused, picker: undefined }, 'later-message')
    case 'play-judge':
    case 'play-solution':
    case 'play-hint':
    case 'play-foreseen':
    case 'play-retry':
    case 'why-select':
    case 'why-zoom':
    case 'why-recorded':
      return reduceChallenge(play, action)
    case 'play-program':
      // The learner hasn't seen the stub's run, so the new one isn't compared with it.
      return {
        ...reload(play),
        viewer: picker?.kind === 'stub' ? undefined : viewer,
        isReference: action.isReference,
        picker: undefined,
      }
    case 'play-reload':
      return reload(play)
    case 'play-pause':
      return paused
    case 'toggle-play':
      return { ...paused, isPlaying: !play.isPlaying, waitedMs: 0, isBehind: false }
    case 'play-traffic':
      return { ...play, hasTraffic: !play.hasTraffic }
    case 'play-undo':
      return undo(paused)
    case 'seek':
      return moveClock(paused, action.to === 'start' ? 0 : play.reached)
    case 'step':
      return stepClock(paused, action.by)
    case 'play-skip':
      return moveClock(paused, getClock(play) + action.by * skipMs)
    case 'play-speed':
      return { ...play, speed: Math.max(minSpeed, Math.min(maxSpeed, play.speed * 2 ** action.by)) }
    case 'play-node':
    case 'play-value': {
      const kind = action.kind === 'play-node' ? 'node' : 'item'
      return { ...play, viewer: viewer && reduceViewer(viewer, { kind, by: action.by }) }
    }
    case 'play-tab':
      return { ...play, tab: cycle(listPlayTabs(play), play.tab, action.by) ?? play.tab }
  }
}

function applyUserAction({ grader, challenge }: PlayState, plan: Plan, action: LiveAction): Plan {
  const next = applyAction(plan, action)
  return action.kind === 'restart' && !challenge ? repeatSetup(grader, next, action.node) : next
}

export function listDefaultRequests(play: PlayState): Body[] {
  const { grader, challenge } = play
  const plan = getPlanSoFar(play)
  const node = getSelectedNode(play)
  return (
    challenge?.spec.requests.map((request) => completeRequest(grader, plan, node, request)) ??
    listRequests(grader, plan, node)
  )
}

export const getFaults = (play: PlayState) => getActiveFaults(play.plan, getActionTime(play))

function getPlanSoFar(play: PlayState): Plan {
  const at = getActionTime(play)
  const { plan, viewer } = play
  return viewer && at < plan.until ? branchFromTrace({ ...viewer.network.trace, plan }, at) : plan
}

/** The undone action may have caused the error, so the run is tried again. */
function undo(play: PlayState): PlayState {
  const { plan, at, reached } = play.history.at(-1) ?? play
  return {
    ...discardVerdict(play),
    // An error can leave the viewer half updated. A copy never counts as the plan on display.
    plan: play.error ? { ...plan } : plan,
    at,
    reached,
    error: undefined,
    history: play.history.slice(0, -1),
    feedback: { kind: 'undone' },
  }
}

function reload(play: PlayState): PlayState {
  return { ...play, revision: play.revision + 1, error: undefined, feedback: undefined }
}

/** An action in the past discards the rest of the plan. */
function act(play: PlayState, apply: (plan: Plan) => Plan): PlayState {
  if (isAtAbnormalEnd(play)) return { ...play, picker: undefined, feedback: { kind: 'stopped' } }
  // A branch here would leave the nodes paused, and a challenge has no action that resumes them.
  if (play.challenge && Object.values(getFaults(play).nodeStates).includes('paused')) {
    const message = 'Every node is paused at this time. Step out of the pause first.'
    return { ...play, picker: undefined, feedback: { kind: 'rejected', message } }
  }
  const at = getActionTime(play)
  try {
    const plan = apply(getPlanSoFar(play))
    const rule = play.challenge && findBrokenRule(play.grader, play.challenge.spec, plan)
    if (rule) return { ...play, picker: undefined, feedback: { kind: 'illegal', rule } }
    const previous = { plan: play.plan, at: play.at, reached: play.reached }
    return {
      ...discardVerdict(play),
      plan,
      at: plan.until,
      reached: plan.until,
      picker: undefined,
      pendingStep: undefined,
      history: [...play.history.slice(1 - maxUndos), previous],
      feedback: at < play.reached ? { kind: 'branched', at, discardedMs: play.reached - at } : undefined,
    }
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return { ...play, feedback: { kind: 'rejected', message: error.message } }
  }
}

function showTrace(
  play: PlayState,
  { trace, plan, revision }: PlayAction & { kind: 'play-trace' },
): PlayState {
  const previous = play.viewer
  if (previous === undefined && revision !== play.revision) return play
  const endsAt = trace.end.kind === 'finished' ? plan.until : trace.end.at
  const at = Math.min(play.at, endsAt)
  const isReload = previous && play.shown?.revision !== revision && !play.error
  const before = isReload && summarize(previous)
  const viewer = previous ? updateLiveViewer(previous, trace, at) : createLiveViewer(trace, at)
  const next: PlayState = { ...play, viewer, shown: { plan, revision } }
  if (isAtAbnormalEnd(next)) next.isPlaying = false
  if (before)
    next.feedback = {
      kind: 'reloaded',
      before,
      after: summarize(viewer),
      isIdentical: hasSameBehavior(previous.network.trace, trace),
    }
  return next.pendingStep ? stepForward(next, next.pendingStep) : next
}

function summarize(viewer: RunViewerState): RunSummary {
  return { ...getClusterStatus(viewer), end: viewer.network.trace.end.kind }
}

/** Compares the order of events, the messages and the logs. A deep comparison of a long run would delay the reload. */
function hasSameBehavior(a: Trace, b: Trace): boolean {
  const getContent = (event: TraceEvent) => {
    if (event.kind === 'send') return event.dest + JSON.stringify(event.body)
    return 'text' in event ? event.text : 'value' in event && event.value
  }
  const isSameEvent = (event: TraceEvent, index: number) => {
    const other = b.events[index]
    return other?.kind === event.kind && other.at === event.at && getContent(other) === getContent(event)
  }
  return a.end.kind === b.end.kind && a.events.length === b.events.length && a.events.every(isSameEvent)
}
