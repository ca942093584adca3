import { isDeepStrictEqual } from 'node:util'
import { formatList, formatValue } from '../../../common/format.ts'
import { type Body, type Json, withoutIds } from '../../../simulator/protocol/message.ts'
import { listValueFields, mapRequestValues } from '../../../simulator/trace/integer-values.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { formatExcerpt } from '../excerpt.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { explainUnmatchedReply } from './replies.ts'

/** `expect` has the fields that the reply must have, or a function that returns a description of what is wrong with the reply. */
export type ScriptedRequest = { request: Body; expect: Body | ((reply: Body) => string | undefined) }

type Mismatch = { reason: string; detail: string; field?: string }

/** How many exchanges to show before the one that failed. */
const contextSize = 3
const client = 'c1'

/** Compares c1's replies with the script, ignoring the order of array elements. */
export function checkScript({ index, trace }: Run, requests: ScriptedRequest[]): Finding {
  const script = adoptPlanValues(requests, trace.plan)
  const operations = index.operations.filter((operation) => operation.client === client)
  for (const [i, { request, expect }] of script.entries()) {
    const operation = operations[i]
    const { node = trace.plan.nodes[0] ?? '', invokedAt: at = trace.end.at, reply } = operation ?? {}
    const context = operations
      .slice(0, i)
      .slice(-contextSize)
      .map((earlier) => describeExchange(earlier, formatValue))
    if (operation?.unmatchedReply !== undefined) return explainUnmatchedReply(operation)
    if (operation === undefined || reply === undefined) {
      const isRepeat = script.slice(0, i).some((earlier) => isDeepStrictEqual(earlier.request, request))
      const repeatNote = isRepeat ? ' when the client repeated it. Repeated requests need a reply too' : ''
      return fail({
        reason: isRepeat ? 'no-reply-to-repeat' : 'no-reply',
        message: `${node} didn't reply to "${request.type}"${repeatNote}.`,
        steps: [
          ...context,
          step.missing(at, `${node} sent no reply to ${formatExcerpt(request)}.`, { node }),
        ],
        at,
      })
    }
    const mismatch = findMismatch(expect, withoutIds(reply.body))
    if (mismatch === undefined) continue
    const focus = mismatch.field === undefined ? undefined : { field: mismatch.field }
    return fail({
      reason: mismatch.reason,
      message: `${node}'s reply to "${request.type}" is wrong: ${mismatch.detail}.`,
      at,
      steps: [...context, describeExchange(operation, (body) => formatExcerpt(body, focus))],
    })
  }
  return holds
}

function describeExchange(
  { node, request, sent }: Operation,
  format: (body: Body) => string,
): Step | undefined {
  const reply = sent.reply?.event
  return (
    reply &&
    step.event(
      reply,
      `${node} received ${format(withoutIds(request))} and replied ${format(withoutIds(reply.body))}.`,
    )
  )
}

function findMismatch(expected: ScriptedRequest['expect'], actual: Body): Mismatch | undefined {
  if (typeof expected === 'function') {
    const detail = expected(actual)
    return detail === undefined ? undefined : { reason: 'wrong-reply', detail }
  }
  if (expected.type !== actual.type)
    return { reason: 'wrong-reply-type', detail: `expected ${formatExcerpt(expected)}` }
  const fields = Object.keys(expected).filter((field) => !isEquivalent(expected[field], actual[field]))
  if (fields.length === 0) return undefined
  const array = fields.find((field) => Array.isArray(expected[field]) && Array.isArray(actual[field]))
  if (array !== undefined)
    return { ...compareArrays(array, expected[array] as Json[], actual[array] as Json[]), field: array }
  const missing = fields.find((field) => !Object.hasOwn(actual, field))
  if (missing !== undefined) return { reason: 'missing-field', detail: `"${missing}" is missing` }
  const [field = ''] = fields
  return {
    reason: 'wrong-field',
    detail: `expected "${field}" to be ${formatExcerpt(expected[field])}`,
    field,
  }
}

function compareArrays(field: string, expected: Json[], actual: Json[]): Mismatch {
  const missing = expected.filter((a) => !actual.some((b) => isEquivalent(a, b))).map(formatValue)
  const extra = actual.filter((a) => !expected.some((b) => isEquivalent(a, b))).map(formatValue)
  if (missing.length > 0)
    return { reason: 'missing-item', detail: `"${field}" is missing ${formatList(missing)}` }
  if (extra.length > 0)
    return { reason: 'extra-item', detail: `"${field}" shouldn't contain ${formatList(extra)}` }
  return { reason: 'duplicate-item', detail: `"${field}" contains a duplicate` }
}

function isEquivalent(a: unknown, b: unknown): boolean {
  return toSortedJson(a as Json) === toSortedJson(b as Json)
}

/** Sorts both object keys and array elements. */
function toSortedJson(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(toSortedJson).sort().join(',')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.keys(value)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${toSortedJson(value[key] as Json)}`)
  return `{${entries.join(',')}}`
}

/** A plan may replace the script's values: with integers for a stdin/stdout node, or with plain values in a rerun. */
function adoptPlanValues(script: ScriptedRequest[], { contract, operations }: Plan): ScriptedRequest[] {
  const planned = operations.filter((operation) => operation.client === client)
  const listValues = (request: Body) =>
    listValueFields(contract, request).flatMap((field) => request[field] as Json)
  const pairs = script.flatMap(({ request }, position) => {
    const sent = listValues(planned[position]?.body ?? request)
    return listValues(request).map((value, index): [Json, Json] => [value, sent[index] ?? value])
  })
  const substitutes = new Map(pairs)
  const originals = new Map(pairs.map(([value, substitute]) => [substitute, value]))
  return script.map(({ request, expect }) => ({
    request: mapRequestValues(contract, request, (value) => substitutes.get(value) ?? value),
    expect:
      typeof expect === 'function'
        ? (reply) => expect(replaceValues(reply, originals))
        : replaceValues(expect, substitutes),
  }))
}

function replaceValues({ type, ...fields }: Body, replacements: Map<Json, Json>): Body {
  const replace = (json: Json): Json =>
    Array.isArray(json) ? json.map(replace) : (replacements.get(json) ?? json)
  return {
    type,
    ...Object.fromEntries(Object.entries(fields).map(([field, json]) => [field, replace(json as Json)])),
  }
}
