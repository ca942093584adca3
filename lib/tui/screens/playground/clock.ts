import { toPayloadValue } from '../../../analysis/propagation/propagation.ts'
import { countPrefix } from '../../../common/collections.ts'
import { advanceWithTraffic } from '../../../playground/play/requests.ts'
import { buildViewerHistory } from '../../../render/pictures/history/viewer-history.ts'
import { advancePlan } from '../../../rules/scenarios/live-plan.ts'
import { listInFlight, type MessageInFlight } from '../../../rules/scenarios/messages.ts'
import { harnessClientId, isClient } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { getFirstStartMs } from '../../../simulator/trace/start-times.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import { getSpeedup } from './challenge-state.ts'
import {
  getAbnormalEnd,
  getActionTime,
  getClock,
  isClockRunning,
  isTraceCurrent,
  type PlayState,
  type StepTarget,
  showsHistory,
} from './state.ts'

/** A slow simulation slows the clock, instead of making it jump. */
const maxTickMs = 400
/** How far a step at the end of the plan looks for the next event. */
const lookaheadMs = 2000

/** Slow enough to follow in a small cluster. */
const getTrafficRate = ({ plan }: PlayState) => (plan.nodes.length >= 25 ? 10 : 1)

export function tickPlayground(play: PlayState, tickMs: number): PlayState {
  if (!isClockRunning(play)) return play
  const elapsedMs = play.waitedMs + tickMs
  const isBehind = elapsedMs > maxTickMs
  if (!isTraceCurrent(play)) return { ...play, waitedMs: elapsedMs, isBehind }
  const next = moveClock(
    play,
    getClock(play) + Math.min(elapsedMs, maxTickMs) * play.speed * getSpeedup(play),
  )
  return { ...next, waitedMs: 0, isBehind }
}

/** Extends the plan if the clock passes its end. */
export function moveClock(play: PlayState, to: number): PlayState {
  // An error in the previous plan's trace may not happen in this one.
  const endsAt = (play.shown?.plan === play.plan ? getAbnormalEnd(play)?.at : undefined) ?? Infinity
  if (to >= endsAt) return { ...play, at: endsAt, isPlaying: false }
  // Rewinding stops at 0. Only a step back, or an error, takes the clock into startup.
  const at = Math.max(getClock(play) < 0 ? getFirstStartMs(play.plan) : 0, to)
  return { ...extendPlan(play, at), at, reached: Math.max(play.reached, at) }
}

/** In a history, steps by a row or a change of state. Where there's none, as in the present, it steps by an event. */
export function stepClock(play: PlayState, by: 1 | -1): PlayState {
  const times = listStepTimes(play, by === 1 ? play.reached : getClock(play))
  const shown = countPrefix(times, (at) => at <= getClock(play)) - 1
  const changeAt = times[shown + by]
  if (changeAt !== undefined) return moveClock(play, changeAt)
  return by === 1 ? stepForward(play, 'event') : stepBack(play)
}

/** A challenge gets no such steps, because an attack may have to land between two. */
function listStepTimes(play: PlayState, until: number): number[] {
  const { viewer, challenge, tab } = play
  if (!viewer || challenge || tab !== 'Cluster' || !showsHistory(play)) return []
  const { rows } = buildViewerHistory({ ...viewer, at: until }, Infinity)
  // A long history merges or leaves out some changes, which get their own rows as it shortens.
  const times = new Set([...rows.map(({ at }) => at), ...viewer.network.propagation.changeTimes])
  return [...times].filter((at) => at >= 0 && at <= until).sort((a, b) => a - b)
}

function stepBack(play: PlayState): PlayState {
  const clock = getClock(play)
  const event = play.viewer?.network.trace.events.findLast((other) => other.at < clock && isVisible(other))
  const at = event?.at ?? Math.min(0, clock)
  return moveClock({ ...play, at }, at)
}

/** Moves to the next event, or to the first time that a message is in flight, and then opens its picker. */
export function stepForward(play: PlayState, target: StepTarget): PlayState {
  if (!isTraceCurrent(play)) return { ...play, pendingStep: target }
  if (target === 'message' && listMessages(play).length > 0)
    return { ...play, pendingStep: undefined, picker: { kind: 'message', index: 0 } }
  const clock = getClock(play)
  const matches = target === 'event' ? isVisible : isNodeMessage
  const event = play.viewer?.network.trace.events.find(
    (other) => other.at > clock && other.at < play.plan.until && matches(other),
  )
  const horizon = clock + lookaheadMs
  if (!event && play.plan.until < horizon && !getAbnormalEnd(play))
    return { ...extendPlan(play, horizon), pendingStep: target }
  const next = { ...moveClock(play, event?.at ?? horizon), pendingStep: undefined }
  if (target === 'event') return next
  return listMessages(next).length > 0
    ? { ...next, picker: { kind: 'message', index: 0 } }
    : { ...play, pendingStep: undefined, feedback: { kind: 'nothing-in-flight' } }
}

/** The messages that an action could drop or duplicate. Those with the selected value come before the idle gossip. */
export function listMessages(play: PlayState) {
  if (play.viewer === undefined) return []
  const {
    network,
    flow: { value },
  } = play.viewer
  const rank = ({ body }: MessageInFlight) =>
    Number(value !== undefined && containsValue(body, toPayloadValue(value)))
  return listInFlight(network.trace, getActionTime(play)).sort((a, b) => rank(b) - rank(a))
}

function extendPlan(play: PlayState, until: number): PlayState {
  const { plan, grader, hasTraffic } = play
  const ms = Math.ceil(until - plan.until)
  if (ms <= 0) return play
  return {
    ...play,
    plan: hasTraffic ? advanceWithTraffic(grader, plan, ms, getTrafficRate(play)) : advancePlan(plan, ms),
  }
}

function isVisible(event: TraceEvent): boolean {
  if ('src' in event) return event.src !== harnessClientId && event.dest !== harnessClientId
  return event.kind !== 'timer'
}

function isNodeMessage(event: TraceEvent): boolean {
  return event.kind === 'send' && !isClient(event.src) && !isClient(event.dest)
}
