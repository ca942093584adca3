import type { CodeStep } from '../../runtime/program/code-recording.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { startupLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { editsOtherLink, removesSubject, type Subject } from './subject.ts'

const linesToStoreAndReply = 2

/**
 * The call to show below `call`: the nearest one that led to it, and that runs other code. `cited` are the calls in which
 * the check's steps happened. It's a guess, so no view states it as a cause.
 */
export function findRelatedCall(
  call: CodeStep,
  cited: CodeStep[],
  subject: Subject,
  calls: CallIndex,
): CodeStep | undefined {
  const writers = calls.findInputs(call).map((input) => input.call)
  // A cited call may matter because of a write that it didn't make.
  const earlier = cited.filter(({ node, at }) => node === call.node && at <= call.at)
  const candidates = [
    findRemoval(call.node, subject, calls),
    calls.firedTimer(call)?.setBy,
    // A timer that did nothing is explained by the change that its condition read.
    ...(calls.isIdleTimer(call) ? writers : []),
    ...[...writers, ...earlier].sort((a, b) => b.at - a.at),
    calls.senderOf(call),
    ...cited.toReversed(),
  ].filter((other) => other !== undefined)
  const shown = new Set(calls.source.listFunctions(call).flat())
  const addsCode = (other: CodeStep) => calls.source.listInOrder(other.lines).some((line) => !shown.has(line))
  return (
    candidates.find((other) => !calls.isSetup(other) && addsCode(other)) ?? findSetup(call, writers, calls)
  )
}

/** The setup is worth showing only if it computed what the call read, and nothing has changed that since. */
function findSetup(call: CodeStep, writers: CodeStep[], calls: CallIndex): CodeStep | undefined {
  if (!writers.every((writer) => calls.isSetup(writer))) return undefined
  if (writers.length > 0) return writers.find(({ lines }) => lines.length > linesToStoreAndReply)
  const startup = calls
    .callsOf(call.node)
    .findLast(({ activity, at }) => activity === startupLabel && at <= call.at)
  return startup && onlyAnswers(call, calls) && readsStateOf(call, startup, calls) ? startup : undefined
}

/** The last call that took the failure's value out of one of a node's variables. */
export function findRemoval(node: string, subject: Subject, calls: CallIndex): CodeStep | undefined {
  const removesValue = (call: CodeStep) =>
    calls
      .editsOf(call)
      .some((edit) => removesSubject(edit, subject) && !editsOtherLink(edit, subject, calls.run))
  return calls.callsOf(node).findLast((call) => call.at <= subject.endsAt && removesValue(call))
}

function onlyAnswers(call: CodeStep, calls: CallIndex): boolean {
  return isClient(calls.messageOf(call)?.src ?? '') && calls.editsOf(call).length === 0
}

function readsStateOf(call: CodeStep, startup: CodeStep, calls: CallIndex): boolean {
  const { variables } = calls.stateOf(startup)
  return [...calls.source.listNames(call.lines)].some((name) => variables.parts.has(name))
}
