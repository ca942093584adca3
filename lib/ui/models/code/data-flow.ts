import { isDeepStrictEqual } from 'node:util'
import { type CodeStep, dropImpliedChanges } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { findLastChange, listNodeSteps, type RecordedCode } from './code-view.ts'
import type { OpeningTarget } from './earlier-cause.ts'
import { findDeliveredMessage, listCitedHandlers } from './finding.ts'
import { createMentionTest, splitSources } from './mentions.ts'
import { listVariables, type VariableTree } from './variables.ts'

// Code that only passes a variable on is rarely at fault, so these rules follow the variable back by one step.

/**
 * The last change to a variable that `reader` copied into its reply to a client. A handler that computes its answer may
 * have the bug itself, so it has no such change.
 */
export function findReplySource(
  { network, explanation }: RunViewerState,
  recording: RecordedCode,
  reader: CodeStep,
): OpeningTarget | undefined {
  const reply = network.trace.events[reader.sends[0]?.eventId ?? -1]
  if (reader.changes.length > 0 || reply?.kind !== 'send' || !isClient(reply.dest)) return undefined
  const { type, msg_id, in_reply_to, ...payload } = reply.body
  const fields = Object.values(payload)
  // Among several fields, only the one that the check rejected is implicated.
  const wrong = fields.length === 1 ? fields[0] : payload[explanation?.check.replyField ?? '']
  if (wrong === undefined) return undefined
  const sources = splitSources(recording)
  const steps = listNodeSteps(recording, reader.node)
  const index = steps.indexOf(reader)
  const isRead = createMentionTest(sources, reader, recording.outlines)
  const [copied, ...others] = listVariables({ sources, steps, index }).filter(
    ({ name, tree }) => tree && isRead(name) && holdsJson(tree, wrong),
  )
  if (!copied || others.length > 0) return undefined
  const step = steps[findLastChange({ steps, index }, copied.name)]
  return step && { step, reason: { kind: 'reply-source', variable: copied.name, repliedAt: reader.at } }
}

/** Compares primitives, and arrays or sets of them. */
function holdsJson({ value, parts }: VariableTree, json: unknown): boolean {
  if (!Array.isArray(json)) return value === JSON.stringify(json)
  if (json.length === 0) return value === 'Array(0)' || value === 'Set(0)'
  return (
    parts.size === json.length && [...parts.values()].every((part, index) => holdsJson(part, json[index]))
  )
}

/** A cited request changed a variable that `reader` uses, and a message then restored the old value. */
export function findUndoneChange(
  viewer: RunViewerState,
  recording: RecordedCode,
  reader: CodeStep,
): OpeningTarget | undefined {
  const steps = listNodeSteps(recording, reader.node)
  const past = steps.slice(0, steps.indexOf(reader))
  const request = listCitedHandlers(viewer, past).findLast(({ eventId }) =>
    isClient(findDeliveredMessage(viewer.network, eventId)?.src ?? reader.node),
  )
  if (request === undefined) return undefined
  const isRead = createMentionTest(splitSources(recording), reader, recording.outlines)
  const later = past.slice(past.indexOf(request) + 1)
  for (const { path, from } of dropImpliedChanges(request.changes)) {
    const [variable = ''] = path
    // Removing a new entry is how a queue works, and so is a timer that resets a counter.
    if (from === undefined || !isRead(variable)) continue
    const findChange = ({ changes }: CodeStep) => changes.find((other) => isDeepStrictEqual(other.path, path))
    const step = later.find(findChange)
    if (step && findDeliveredMessage(viewer.network, step.eventId) && findChange(step)?.to === from)
      return { step, reason: { kind: 'undone', variable, changedAt: request.at } }
  }
  return undefined
}
