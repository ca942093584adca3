import { escapeText } from '../../../common/escape.ts'
import { formatList, formatTime, formatValue } from '../../../common/format.ts'
import type { FieldKinds } from '../../../simulator/protocol/contract.ts'
import { type Body, isHeader, isRecord, type Json, withoutIds } from '../../../simulator/protocol/message.ts'
import type { Operation, SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, failRequest, holds, type Violation } from '../finding.ts'
import type { Run } from '../run.ts'
import { describeWaitChain } from '../spread-patterns/describe.ts'
import { findWaitChain } from '../spread-patterns/wait-chain.ts'
import { type Step, step } from '../steps.ts'
import { describeLoggedError } from './logged-error.ts'

/** The documented reply to each request type. */
export type ReplySchemas = { [request: string]: ReplySchema }
type ReplySchema = {
  type: string
  /** `checkReplies` checks only the names; other checks verify the values. The kinds generate the message types. */
  fields: FieldKinds
  /** For each field that holds an array of objects, the fields of those objects. */
  items?: { [field: string]: string[] }
  /** Error codes that are also valid replies. */
  errors?: number[]
  /** Rejects extra fields. Set it for the replies that Maelstrom validates. */
  isStrict?: boolean
}

type SchemaError = { reason: string; detail: string }

const timeoutErrorCode = 0

/** For `skipsLaterChecks`, because the later checks read the contents of replies. */
export const afterMalformedReply = "a reply doesn't have the documented shape"

/** Whether a reply has the documented type or is a documented error. */
export function hasExpectedType(
  { type, errors = [] }: ReplySchema,
  { type: actualType, code }: Body,
): boolean {
  return actualType === type || (actualType === 'error' && errors.some((allowed) => allowed === code))
}

/** Requires a reply to every request before the client times out, with the documented fields. */
export function checkReplies(run: Run, schemas: ReplySchemas): Finding {
  for (const operation of run.index.operations) {
    const schema = Object.hasOwn(schemas, operation.request.type)
      ? schemas[operation.request.type]
      : undefined
    if (schema === undefined) continue
    const finding = checkReply(run, operation, schema)
    if (finding.kind === 'fails') return finding
  }
  return holds
}

/** Whether the node received the request in time and stayed up. If not, a missing reply isn't the program's fault. */
export function couldReply({ trace }: Run, { sent, node, timedOutAt }: Operation): boolean {
  const until = timedOutAt ?? trace.end.at
  const [arrival] = sent.deliveries
  if (arrival === undefined || arrival.at > until) return false
  return !trace.events.some(
    (event) => event.kind === 'crash' && event.node === node && event.id > arrival.id && event.at < until,
  )
}

/** A reply sent after the client timed out. */
export function findLateReply({ sent: { reply }, timedOutAt }: Operation): SentMessage | undefined {
  return reply !== undefined && timedOutAt !== undefined && reply.event.at >= timedOutAt ? reply : undefined
}

export function explainUnmatchedReply(operation: Operation): Violation {
  return failRequest(operation, {
    reason: 'unmatched-reply',
    message: `${operation.node}'s reply to "${operation.request.type}" lacks the right "in_reply_to", so ${operation.client} ignored it.`,
  })
}

/** The end of a sentence, such as "error 11: busy." */
export function describeError({ code, text }: Body): string {
  return `error ${formatValue(code)}${typeof text === 'string' ? `: ${escapeText(text).replace(/\.$/, '')}` : ''}.`
}

function checkReply(run: Run, operation: Operation, schema: ReplySchema): Finding {
  const { reply, client, node, request, sent, invokedAt: at, timedOutAt } = operation
  if (reply === undefined) {
    // A run that was stopped early may have cut the wait short.
    const isPending = timedOutAt === undefined && run.trace.end.kind !== 'finished'
    if (isPending || !couldReply(run, operation)) return holds
    if (operation.unmatchedReply !== undefined) return explainUnmatchedReply(operation)
    const limit =
      timedOutAt === undefined ? 'the run ended' : `${client} timed out after ${formatTime(timedOutAt - at)}`
    const isLate = findLateReply(operation) !== undefined
    return fail({
      reason: isLate ? 'late-reply' : 'no-reply',
      message: `${node} didn't reply to "${request.type}" before ${limit}. Expected "${schema.type}".`,
      at,
      steps: [
        step.requested(operation),
        ...(isLate ? [step.replied(operation)] : explainNoReply(run, operation, schema)),
      ],
    })
  }
  const { body } = reply
  if (body.type === 'error') {
    if (hasExpectedType(schema, body)) return holds
    const waits =
      body.code === timeoutErrorCode && sent.reply && findWaitChain(run, operation, sent.reply.event)
    return fail({
      reason: 'error-reply',
      message: `Expected "${schema.type}", but ${node} replied to "${request.type}" with ${describeError(body)}`,
      at,
      steps: [step.requested(operation), waits && describeWaitChain(waits, at), step.replied(operation)],
    })
  }
  const error = validateBody(body, schema)
  if (error === undefined) return holds
  return failRequest(operation, {
    reason: error.reason,
    message: `${node}'s reply to "${request.type}" ${error.detail}.`,
    skipsLaterChecks: afterMalformedReply,
  })
}

function validateBody(body: Body, schema: ReplySchema): SchemaError | undefined {
  if (body.type !== schema.type)
    return { reason: 'wrong-reply-type', detail: `has type "${body.type}" instead of "${schema.type}"` }
  const error = findMissingFields(body, Object.keys(schema.fields)) ?? findExtraFields(body, schema)
  if (error !== undefined) return error
  for (const [field, itemFields] of Object.entries(schema.items ?? {})) {
    const items = body[field]
    const reject = (reason: string, actual: Json | undefined, detail: string) => ({
      reason,
      detail: `should have an array of objects with ${formatFields(itemFields)} in "${field}", but ${formatValue(actual)} ${detail}`,
    })
    if (!Array.isArray(items)) return reject('not-an-array', items, "isn't an array")
    for (const item of items) {
      if (!isRecord(item)) return reject('not-an-object', item, "isn't an object")
      const itemError = findMissingFields(item, itemFields)
      if (itemError !== undefined) return reject(itemError.reason, item, itemError.detail)
    }
  }
  return undefined
}

function findMissingFields(object: object, documented: string[]): SchemaError | undefined {
  const missing = documented.filter((field) => isRequired(field) && !Object.hasOwn(object, field))
  if (missing.length === 0) return undefined
  return { reason: 'missing-field', detail: `is missing the ${formatFields(missing)}` }
}

function findExtraFields(body: Body, { fields, isStrict }: ReplySchema): SchemaError | undefined {
  const isDocumented = (field: string) => [field, `${field}?`].some((name) => Object.hasOwn(fields, name))
  const extra = Object.keys(body).filter((field) => !isHeader(field) && !isDocumented(field))
  if (!isStrict || extra.length === 0) return undefined
  return {
    reason: 'extra-field',
    detail: `has the extra ${formatFields(extra)}, which Maelstrom would reject`,
  }
}

function isRequired(field: string): boolean {
  return !field.endsWith('?')
}

function formatFields(fields: string[]): string {
  return `${fields.length === 1 ? 'field' : 'fields'} ${formatList(fields.map(formatValue))}`
}

function explainNoReply(run: Run, operation: Operation, schema: ReplySchema): (Step | undefined)[] {
  const { events, end } = run.trace
  const { node, request, sent, invokedAt, timedOutAt: at = end.at } = operation
  const rejection = sent.drops.find(({ reason }) => reason === 'filter')
  if (rejection !== undefined) return [step.event(rejection, `${node}'s node.filter rejected the request.`)]
  const requestJson = JSON.stringify(withoutIds(request))
  const original = run.index.operations.find(
    (other) => other.node === node && JSON.stringify(withoutIds(other.request)) === requestJson,
  )
  const originalReply = original?.reply && original.sent.reply?.event
  const cutoff = events.find((event) => event.at > at) ?? { id: events.length, at }
  const waits = findWaitChain(run, operation, cutoff)
  const [loggedError] = describeLoggedError(run.trace, operation)
  const fields = Object.keys(schema.fields)
    .filter(isRequired)
    .map((field) => `, ${field}: …`)
  const advice =
    `${node} still hadn't replied to "${request.type}". ` +
    `It should promptly reply with { type: '${schema.type}'${fields.join('')} }.`
  return [
    originalReply &&
      step.event(originalReply, `${node} replied to an identical request. It must reply to repeats too.`),
    waits && describeWaitChain(waits, invokedAt),
    loggedError ?? step.missing(at, advice, { node }),
  ]
}
