import { maxBy, sum } from '../../common/collections.ts'
import type { Step } from '../../rules/checks/steps.ts'
import type { CodeStep } from '../../runtime/program/code-recording.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { getHandlerLabel, startupLabel, type TraceEvent, timerLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { editsPeer, removesSubject, type Subject } from './subject.ts'

/** `failing` is the call that went wrong, or should have acted. `cited` are the calls behind the check's steps. */
export type RankContext = {
  subject: Subject
  calls: CallIndex
  failing: CodeStep | undefined
  cited: CodeStep[]
}

/** What makes a call likely to hold the bug. None of it is specific to a task, and none is shown as a claim. */
const callWeights = {
  failing: 2.5,
  cited: 1,
  sentCited: 2,
  atFault: 1.5,
  removesSubject: 5,
  editsPeer: 2.5,
  fromPeer: 1.5,
  idle: 1.5,
  isRead: -2.5,
  length: 0.5,
}

export function weigh<Name extends string>(
  weights: Record<Name, number>,
  observed: Record<Name, boolean | number>,
): number {
  return sum(Object.entries(observed).map(([name, value]) => weights[name as Name] * Number(value)))
}

/**
 * The one ranking of calls. `byStep` has the calls that each of the check's steps could show, and `order` has all
 * candidates, likeliest first. `uncited` are those worth an event of their own.
 */
export function rankCalls(subject: Subject, calls: CallIndex) {
  const { events } = calls.run.trace
  const primary: (CodeStep | undefined)[] = []
  for (const step of subject.steps)
    primary.push(findCall(events[step.eventId ?? -1], calls) ?? findStandIn(step, primary, subject, calls))
  // A message may be wrong or late because of its sender.
  const senders = subject.steps.map(({ eventId = -1 }) => {
    const event = events[eventId]
    return event?.kind === 'deliver' && !isClient(event.src)
      ? findCall(calls.run.messageOf(event).event, calls)
      : undefined
  })
  const failing = subject.cause && primary[subject.steps.indexOf(subject.cause)]
  const cited = primary.flatMap((call) => call ?? [])
  const writers = failing ? calls.findInputs(failing).map(({ call }) => call) : []
  const removals = subject.nodes
    .slice(0, 2)
    .flatMap(
      (node) =>
        calls
          .callsOf(node)
          .findLast(
            (call) =>
              call.at <= subject.endsAt && calls.editsOf(call).some((edit) => removesSubject(edit, subject)),
          ) ?? [],
    )

  function score(call: CodeStep): number {
    const edits = calls.editsOf(call)
    const trigger = events[call.eventId ?? -1]
    const message = trigger?.kind === 'deliver' ? calls.run.messageOf(trigger).event : undefined
    const sends = call.sends
      .map(({ eventId }) => events[eventId])
      .some((event) => event?.kind === 'send' && !isClient(event.dest))
    return weigh(callWeights, {
      failing: call === failing,
      cited: cited.includes(call),
      sentCited: senders.includes(call),
      atFault: call.node === subject.nodes[0],
      removesSubject: edits.some((edit) => removesSubject(edit, subject)),
      editsPeer: edits.some((edit) => editsPeer(edit, call.node, subject)),
      fromPeer: message !== undefined && !isClient(message.src),
      idle: edits.length === 0 && !sends,
      // A read shows that the state is wrong, but rarely makes it so.
      isRead:
        edits.length === 0 &&
        message !== undefined &&
        message.body.type === calls.run.plan.observe?.request.type,
      length: Math.log2(1 + call.lines.length) / 2,
    })
  }

  const byStep = primary.map((call, index) => [call, senders[index]].flatMap((option) => option ?? []))
  const candidates = [...new Set([...byStep.flat().reverse(), ...writers, ...removals])]
  const scores = new Map(candidates.map((call) => [call, score(call)]))
  const order = candidates.sort((a, b) => Number(scores.get(b)) - Number(scores.get(a)))
  // A timer that did nothing is explained by the change that its condition read.
  const isIdle = failing?.activity === timerLabel && failing.sends.length === 0
  const blocker = isIdle ? writers[0] : undefined
  const uncited = [...order.slice(0, 1), ...removals.slice(0, 1), ...(blocker ? [blocker] : [])].filter(
    (call) => !byStep.flat().includes(call),
  )
  const context: RankContext = { subject, calls, failing, cited }
  return { context, byStep, order, uncited }
}

/** The call in which an event happened. Past the end of a partial recording, it's an earlier call of the same handler. */
function findCall(event: TraceEvent | undefined, calls: CallIndex): CodeStep | undefined {
  const { run, recording } = calls
  if (event === undefined || event.at < (recording.until ?? Infinity)) {
    const call = calls.callOf(event)
    return call?.lines.length ? call : undefined
  }
  const isHandled = 'message' in event && (isClient(event.src) || event.kind === 'deliver')
  const body = isHandled ? run.index.sent[event.message]?.event.body : run.triggerOf(event).body
  const node = 'node' in event ? event.node : 'src' in event && (isHandled ? event.dest : event.src)
  const alike = recording.steps.filter(
    ({ activity }) => activity === (body ? getHandlerLabel(body.type) : timerLabel),
  )
  return maxBy(alike.reverse(), (call) => call.lines.length + Number(call.node === node) / 2)
}

/** For something that didn't happen, it's the timer that could have done it. Otherwise, it's the node's last call. */
function findStandIn(
  step: Step,
  earlier: (CodeStep | undefined)[],
  subject: Subject,
  calls: CallIndex,
): CodeStep | undefined {
  const node = step.node ?? earlier.findLast(Boolean)?.node
  const own = node === undefined ? [] : calls.callsOf(node).filter(({ lines }) => lines.length > 0)
  const from = Math.min(
    step.at,
    calls.recording.until === undefined
      ? Infinity
      : (own.findLast(({ activity }) => activity === timerLabel)?.at ?? 0),
  )
  const next =
    step.kind === 'missing'
      ? own.find((call) => call.at >= from && call.at <= subject.endsAt && calls.firedTimer(call)?.line)
      : undefined
  return (
    next ??
    earlier.findLast((call) => call?.node === node) ??
    own.findLast(({ at, activity }) => at <= step.at && activity !== startupLabel) ??
    own[0]
  )
}
