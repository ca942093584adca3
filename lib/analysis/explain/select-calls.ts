import type { Step } from '../../rules/checks/steps.ts'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import { findRemoval } from './related-call.ts'
import { hasNoHandler } from './stray-messages.ts'
import { editsOtherLink, findDiscardedReply, type Subject } from './subject.ts'
import { findThrowSite } from './throw-site.ts'

/** Which calls an explanation shows. */
export type CallSelection = {
  /** The call to show for each of the check's steps. */
  byStep: (RecordedCall | undefined)[]
  /** The calls in which the steps happened. */
  cited: RecordedCall[]
  /** The call behind the step that the check blames. It went wrong, or should have acted. */
  failing: RecordedCall | undefined
}

export function selectCalls(subject: Subject, calls: CallIndex): CallSelection {
  const { steps, cause } = subject
  const { from = -Infinity, until = Infinity } = calls.recording
  const byStep: (RecordedCall | undefined)[] = []
  const cited: RecordedCall[] = []
  for (const step of steps) {
    const call = calls.callOf(calls.run.trace.events[step.eventId ?? -1])
    const own = call?.lines.length ? call : undefined
    if (own) cited.push(own)
    // A check may blame the receiver of a message that it cites.
    const blamesReceiver =
      step === cause && step.kind === 'send' && step.node !== undefined && step.node === step.link?.to
    // Any other call would pass for one that sent a counted message.
    if (subject.isCount && step.kind === 'send' && !blamesReceiver) byStep.push(own)
    else if (step === cause && calls.run.trace.end.kind === 'threw') byStep.push(findThrowSite(calls)?.call)
    else if (step.at < from || step.at >= until) byStep.push(undefined)
    else if (own && !blamesReceiver) byStep.push(own)
    else byStep.push(findStandIn(step, byStep, subject, calls))
  }
  return { byStep, cited, failing: cause ? byStep[steps.indexOf(cause)] : byStep.findLast(Boolean) }
}

/** Whether a peer sent `node` the value in a message that it has no handler for. No code that ran can show that. */
function lacksHandler(node: string, { steps }: Subject, { run }: CallIndex): boolean {
  return steps.some(({ link, value, eventId }) => {
    const message = run.messageAt(eventId)
    return link?.to === node && value !== undefined && message !== undefined && hasNoHandler(message)
  })
}

/** The call in which a node dropped the value, from a variable or in a discarded reply. */
function findLoss(
  node: string,
  { link, at }: Step,
  subject: Subject,
  calls: CallIndex,
): RecordedCall | undefined {
  const removal = findRemoval(node, subject, calls)
  if (removal === undefined) {
    const discarding = calls.callsOf(node).filter((call) => findDiscardedReply(call, subject, calls.run))
    return discarding.find((call) => call.at === at) ?? discarding[0]
  }
  // If a removal didn't cross a link, the node was right to drop the element.
  const { replicas } = calls.run.plan
  const wasRequested =
    replicas?.kind === 'removable-set' && calls.messageOf(removal)?.body.type === replicas.workload.removeType
  return link && wasRequested ? undefined : removal
}

/**
 * The code for a step that has no call of its own. If something didn't happen, it's the call that dropped the value, or
 * else the timer that could have acted. Otherwise, it's the node's last call.
 */
function findStandIn(
  step: Step,
  earlier: (RecordedCall | undefined)[],
  subject: Subject,
  calls: CallIndex,
): RecordedCall | undefined {
  const node = step.node ?? earlier.findLast(Boolean)?.node
  if (node === undefined || lacksHandler(node, subject, calls)) return undefined
  const loss = step.kind === 'missing' ? findLoss(node, step, subject, calls) : undefined
  if (loss) return loss
  const own = calls.callsOf(node).filter(({ lines }) => lines.length > 0)
  // An exchange's calls are shown anyway.
  const previous =
    earlier.findLast((call, index) => call?.node === node && !subject.steps[index]?.showsCode) ??
    earlier.findLast((call) => call?.node === node)
  // At the deadline, the timers have already had their chance.
  const from = step.at === subject.endsAt && step.link && previous ? previous.at : step.at
  const servesOtherLink = (call: RecordedCall) => {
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
            calls.listFirings(call).length > 0 &&
            !servesOtherLink(call),
        )
      : undefined
  // By its last firing, no request that is still pending holds the timer back.
  const last = next && calls.listFirings(next).findLast(({ at }) => at <= subject.endsAt)
  const latest = own.findLast((call) => call.at <= step.at && !calls.isSetup(call))
  // If the blamed node never ran anything else, its setup is what went wrong.
  const setup = step === subject.cause ? own.findLast(({ at }) => at <= step.at) : undefined
  return last ?? previous ?? latest ?? setup
}
