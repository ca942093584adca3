import { type Finding, fail, formatType, holds, type Run } from '#checks'
import { type Body, isHeader, type Json } from '#trace'
import { describeOperation, type Model, type Problem, usesModel } from './fanout-requests.ts'

type Shape = { type: string; fields: { [name: string]: (value: Json | undefined) => boolean } }

const isNumber = (value: Json | undefined) => typeof value === 'number'
const isNumberOrNull = (value: Json | undefined) => typeof value === 'number' || value === null

const shapes: { [request: string]: Shape } = {
  calc_fanout: { type: 'calc_fanout_ok', fields: { min_fanout: isNumber, miss_prob: isNumber } },
  simulate_gossip: {
    type: 'simulate_gossip_ok',
    fields: { delivery_rate: isNumber, avg_rounds_to_all: isNumberOrNull },
  },
}

/** Every request for `model` must get a reply with exactly the documented fields. */
export function checkReplyShapes(run: Run, model: Model): Finding {
  for (const operation of run.index.operations) {
    const { request, reply, invokedAt } = operation
    const shape = Object.hasOwn(shapes, request.type) ? shapes[request.type] : undefined
    if (shape === undefined || !usesModel(request, model)) continue
    const problem = validateReply(reply?.body, shape)
    if (problem !== undefined) return fail({ ...problem, at: invokedAt, steps: describeOperation(operation) })
  }
  return holds
}

function validateReply(body: Body | undefined, { type, fields }: Shape): Problem | undefined {
  if (body === undefined)
    return { reason: 'no-reply', message: `Expected ${formatType(type)}, but got no reply.` }
  if (body.type !== type)
    return {
      reason: 'wrong-reply-type',
      message: `Expected ${formatType(type)}, but got ${formatType(body.type)}.`,
    }
  const extra = Object.keys(body).find((field) => !isHeader(field) && !Object.hasOwn(fields, field))
  if (extra !== undefined)
    return { reason: 'extra-field', message: `The reply has an undocumented field, "${extra}".` }
  const invalid = Object.keys(fields).find((field) => fields[field]?.(body[field]) === false)
  if (invalid === undefined) return undefined
  return {
    reason: 'invalid-field',
    message: `"${invalid}" should be a number${invalid === 'avg_rounds_to_all' ? ' or null' : ''}.`,
    actual: { [invalid]: body[invalid] ?? null },
  }
}
