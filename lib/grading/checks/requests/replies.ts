import { type Body, isHeader, type Json } from '../../../simulator/protocol/message.ts'
import type { Operation, SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Finding, holds } from '../finding.ts'
import { formatList, formatTime, formatType, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import { describeWaitChain } from '../spread-patterns/describe.ts'
import { findWaitChain } from '../spread-patterns/wait-chain.ts'
import { describeLoggedError } from './logged-error.ts'

/**
 * The documented answer to each type of request: its type, and the fields it has besides. One ending in `?` may be
 * missing. Of a list of records `items` has the fields that each of them has. With `errors` it may be an error of one
 * of these codes as well; whether it should be is for others to say.
 */
export type ReplySchemas = { [request: string]: ReplySchema }
type ReplySchema = {
  type: string
  fields: string[]
  items?: { [field: string]: string[] }
  errors?: number[]
}

/** Whether an answer is of the documented type, or one of the documented errors. */
export function hasExpectedType({ type, errors = [] }: ReplySchema, { type: given, code }: Body): boolean {
  return given === type || (given === 'error' && errors.some((known) => known === code))
}

/** Every request is answered while its client still waits, with exactly the documented fields. */
export function checkReplies(run: Run, shapes: ReplySchemas): Finding {
  for (const operation of run.index.operations) {
    const shape = Object.hasOwn(shapes, operation.request.type) ? shapes[operation.request.type] : undefined
    if (shape === undefined) continue
    const problem = problemOf(run, operation, shape)
    if (problem !== undefined) return { kind: 'fails', at: operation.invokedAt, ...problem }
  }
  return holds
}

/**
 * Whether a node had the request while the client waited and stayed up: a node that is down or paused answers nobody,
 * and that is no fault of the program.
 */
export function couldReply({ trace }: Run, { sent, node, timedOutAt }: Operation): boolean {
  const until = timedOutAt ?? trace.end.at
  const [arrival] = sent.deliveries
  if (arrival === undefined || arrival.at > until) return false
  return !trace.events.some(
    (event) => event.kind === 'crash' && event.node === node && event.id > arrival.id && event.at < until,
  )
}

/** The answer that a client did not wait for any more. */
export function findLateReply({ sent: { reply }, timedOutAt }: Operation): SentMessage | undefined {
  return reply !== undefined && timedOutAt !== undefined && reply.event.at >= timedOutAt ? reply : undefined
}

type Problem = { message: string; chain: string[]; isMisshapen?: true } | undefined

function problemOf(run: Run, operation: Operation, shape: ReplySchema): Problem {
  const { reply, client, node, request, invokedAt } = operation
  const asked = `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}`
  if (reply === undefined) return silenceProblem(run, operation, shape, asked)
  const { body } = reply
  if (body.type === 'error')
    return hasExpectedType(shape, body)
      ? undefined
      : errorProblem(run, operation, body, `${asked} and expected "${shape.type}".`)
  const wrong =
    body.type === shape.type
      ? misshapen(body, shape)
      : ` and expected "${shape.type}". It answered "${body.type}".`
  return wrong === undefined ? undefined : { message: `${asked}${wrong}`, chain: [], isMisshapen: true }
}

/** What is too much in an answer of the right type, or missing. */
function misshapen(body: Body, shape: ReplySchema): string | undefined {
  const given = Object.keys(body).filter((field) => !isHeader(field))
  const answer = `. The answer "${shape.type}"`
  const missing = demanded(shape).filter((field) => !given.includes(field))
  if (missing.length > 0) return `${answer} lacks ${fieldsText(missing)}: ${formatValue(body)}.`
  const extra = given.filter((field) => !shape.fields.includes(field) && !shape.fields.includes(`${field}?`))
  if (extra.length > 0)
    return `${answer} has ${fieldsText(extra, 'a')} that ${extra.length === 1 ? 'is' : 'are'} not documented: ${formatValue(body)}.`
  for (const [field, documented] of Object.entries(shape.items ?? {})) {
    const list = Array.isArray(body[field]) ? body[field] : undefined
    const wrong = list === undefined ? `it has ${formatValue(body[field])}` : wrongItem(list, documented)
    if (wrong !== undefined)
      return `${answer} should have in "${field}" a list of records with ${formatList(documented.map(quoted))} each; ${wrong}.`
  }
  return undefined
}

function wrongItem(list: Json[], documented: string[]): string | undefined {
  for (const item of list) {
    const isRecord = typeof item === 'object' && item !== null && !Array.isArray(item)
    const missing = isRecord ? documented.filter((field) => !Object.hasOwn(item, field)) : []
    const extra = isRecord ? Object.keys(item).filter((field) => !documented.includes(field)) : []
    if (missing.length > 0) return `one lacks ${fieldsText(missing)}: ${formatValue(item)}`
    if (extra.length > 0) return `one has ${formatList(extra.map(quoted))}, too: ${formatValue(item)}`
    if (!isRecord) return `one is ${formatValue(item)}`
  }
  return undefined
}

/** `the field "a"`, `a field "a"`, `the fields "a" and "b"`, `fields "a" and "b"` */
function fieldsText(fields: string[], article: 'a' | 'the' = 'the'): string {
  const quotedNames = formatList(fields.map(quoted))
  if (fields.length === 1) return `${article} field ${quotedNames}`
  return article === 'a' ? `fields ${quotedNames}` : `the fields ${quotedNames}`
}

function quoted(field: string): string {
  return JSON.stringify(field)
}

function errorProblem(run: Run, operation: Operation, error: Body, expected: string): Problem {
  const { node, sent } = operation
  const answered = sent.reply?.event
  const row = answered && error.code === timedOut ? findWaitChain(run, operation, answered) : undefined
  return row === undefined || answered === undefined
    ? { message: `${expected} ${errorText(node, error)}`, chain: [] }
    : {
        message: `${expected} ${node} first waited for an answer from ${row.nodes[1]}, in vain, and answered with error 0 at ${formatTime(answered.at)}.`,
        chain: [describeWaitChain(row)],
      }
}

/** The code of the error that a node gets which waited for an answer too long. */
const timedOut = 0

function demanded({ fields }: ReplySchema): string[] {
  return fields.filter((field) => !field.endsWith('?'))
}

function silenceProblem(run: Run, operation: Operation, shape: ReplySchema, asked: string): Problem {
  if (!couldReply(run, operation)) return undefined
  const { client, timedOutAt } = operation
  const waited =
    timedOutAt === undefined
      ? `by the end of the run at ${formatTime(run.trace.plan.until)}`
      : `by ${formatTime(timedOutAt)}, when ${client} gave up`
  return {
    message: `${asked} and expected "${shape.type}". No answer came ${waited}.`,
    chain: whySilent(run, operation, shape),
  }
}

function whySilent(run: Run, operation: Operation, shape: ReplySchema): string[] {
  const { node, request, sent } = operation
  const refusal = sent.drops.find(({ reason }) => reason === 'filter')
  if (refusal !== undefined)
    return [`${node}'s own node.filter refused the request at ${formatTime(refusal.at)}.`]
  const late = findLateReply(operation)
  if (late !== undefined) return [`${node} did answer, at ${formatTime(late.event.at)}: too late.`]
  const { operations } = run.index
  const before = operations
    .slice(0, operations.indexOf(operation))
    .find((other) => other.node === node && sameBody(other.request, request))
  const again = before?.reply === undefined ? [] : [answeredBefore(node, before.reply.at)]
  const { events, end } = run.trace
  const at = operation.timedOutAt ?? end.at
  const row = findWaitChain(
    run,
    operation,
    events.find((event) => event.at > at) ?? { id: events.length, at },
  )
  const seen = [...again, ...(row === undefined ? [] : [describeWaitChain(row)])]
  const logged = describeLoggedError(run.trace, operation)
  if (logged.length > 0) return [...seen, ...logged]
  return [
    ...seen,
    `${node} received the request, and by then its handler of "${request.type}" had given no answer: it returned none, or it was still waiting for something.`,
    `Return { type: '${shape.type}'${demanded(shape)
      .map((field) => `, ${field}: …`)
      .join('')} } from the handler, and let it not wait too long before.`,
  ]
}

function sameBody({ msg_id: _one, ...one }: Body, { msg_id: _other, ...other }: Body): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}

const answeredBefore = (node: string, at: number) =>
  `${node} answered the same request at ${formatTime(at)}, the first time; it must answer every time.`

function errorText(node: string, { code, text }: Body): string {
  return typeof text === 'string'
    ? `${node} answered error ${formatValue(code)}: ${text.replace(/\.?$/, '.')}`
    : `${node} answered error ${formatValue(code)}.`
}
