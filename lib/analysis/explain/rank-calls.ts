import { maxBy } from '../../common/collections.ts'
import type { Step } from '../../rules/checks/steps.ts'
import type { CodeStep } from '../../runtime/program/code-recording.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { getHandlerLabel, startupLabel, type TraceEvent, timerLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { editsOtherLink, type Subject } from './subject.ts'
import { findRemoval, findSuspects, type Suspects } from './suspects.ts'

/** `failing` is the call that went wrong, or should have acted. `cited` are those in which the check's steps happened. */
export type RankContext = {
  subject: Subject
  calls: CallIndex
  failing: CodeStep | undefined
  cited: CodeStep[]
  suspects: Suspects | undefined
}

/**
 * `byStep` has the calls that each of the check's steps could show, and `order` has all candidates, starting with the one to
 * open on. `uncited` are those worth an event of their own.
 */
export function rankCalls(subject: Subject, calls: CallIndex) {
  const { events } = calls.run.trace
  const own = subject.steps.map(({ eventId = -1 }) => findCall(events[eventId], calls))
  const primary: (CodeStep | undefined)[] = []
  for (const [index, step] of subject.steps.entries()) {
    // A check may blame the receiver of a message that it cites.
    const blamesReceiver =
      step === subject.cause && step.kind === 'send' && step.node !== undefined && step.node === step.link?.to
    primary.push((blamesReceiver ? undefined : own[index]) ?? findStandIn(step, primary, subject, calls))
  }
  const failing =
    (subject.cause && primary[subject.steps.indexOf(subject.cause)]) ?? primary.findLast(Boolean)
  const cited = own.flatMap((call) => call ?? [])
  const suspects = failing && findSuspects({ subject, calls, failing, cited })
  const [first, second] = suspects ?? []
  // A message's arrow can show the code at either end.
  const byStep = subject.steps.map(({ eventId = -1 }, index) => {
    const call = primary[index]
    const isOtherEnd =
      first &&
      ((call?.eventId === eventId && calls.senderOf(call) === first.call) ||
        calls.messageOf(first.call)?.id === eventId)
    return [call, isOtherEnd ? first.call : undefined].flatMap((option) => option ?? [])
  })
  const order = [first?.call, failing, ...primary.toReversed()].flatMap((call) => call ?? [])
  // A timer that did nothing is explained by the change that its condition read.
  const isIdle = first?.call.activity === timerLabel && first.call.sends.length === 0
  const removal = failing && findRemoval(failing.node, subject, calls)
  const uncited = [first, removal, isIdle && second?.line ? second : undefined]
    .flatMap((suspect) => suspect?.call ?? [])
    .filter((call) => !byStep.flat().includes(call))
  const context: RankContext = { subject, calls, failing, cited, suspects }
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
  const previous = earlier.findLast((call) => call?.node === node)
  const from = Math.min(
    // At the deadline, the timers have already had their chance.
    step.at === subject.endsAt && step.link && previous ? previous.at : step.at,
    calls.recording.until === undefined
      ? Infinity
      : (own.findLast(({ activity }) => activity === timerLabel)?.at ?? -Infinity),
  )
  const servesOtherLink = (call: CodeStep) => {
    const edits = calls.editsOf(call)
    return (
      calls.firedTimer(call)?.firings.length === 1 &&
      edits.length > 0 &&
      edits.every((edit) => editsOtherLink(edit, subject, calls.run))
    )
  }
  const next =
    step.kind === 'missing'
      ? own.find(
          (call) =>
            call.at >= from &&
            call.at <= subject.endsAt &&
            calls.firedTimer(call)?.line &&
            !servesOtherLink(call),
        )
      : undefined
  // By its last firing, no request that is still pending holds the timer back.
  const last = next && calls.firedTimer(next)?.firings.findLast(({ at }) => at <= subject.endsAt)
  return (
    last ??
    previous ??
    own.findLast(({ at, activity }) => at <= step.at && activity !== startupLabel) ??
    own[0]
  )
}
