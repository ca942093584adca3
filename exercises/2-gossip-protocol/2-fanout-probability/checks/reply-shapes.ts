import { type Finding, fail, formatType, holds, type ReplySchemas, type Run } from '#checks'
import { type Body, isHeader } from '#trace'
import { describeOperation, type Model, type Problem, usesModel } from './fanout-requests.ts'

export const replySchemas: ReplySchemas = {
  calc_fanout: { type: 'calc_fanout_ok', fields: { min_fanout: 'integer', miss_prob: 'number' } },
  simulate_gossip: {
    type: 'simulate_gossip_ok',
    fields: { delivery_rate: 'number', avg_rounds_to_all: 'number|null' },
  },
}

/** Every request for `model` must get a reply with exactly the documented fields. */
export function checkReplyShapes(run: Run, model: Model): Finding {
  for (const operation of run.index.operations) {
    const { request, reply, invokedAt } = operation
    const shape = Object.hasOwn(replySchemas, request.type) ? replySchemas[request.type] : undefined
    if (shape === undefined || !usesModel(request, model)) continue
    const problem = validateReply(reply?.body, shape)
    if (problem !== undefined) return fail({ ...problem, at: invokedAt, steps: describeOperation(operation) })
  }
  return holds
}

function validateReply(body: Body | undefined, { type, fields }: ReplySchemas[string]): Problem | undefined {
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
  const isNullable = (field: string) => fields[field] === 'number|null'
  const invalid = Object.keys(fields).find(
    (field) => typeof body[field] !== 'number' && !(isNullable(field) && body[field] === null),
  )
  if (invalid === undefined) return undefined
  return {
    reason: 'invalid-field',
    message: `"${invalid}" should be a number${isNullable(invalid) ? ' or null' : ''}.`,
    actual: { [invalid]: body[invalid] ?? null },
  }
}
