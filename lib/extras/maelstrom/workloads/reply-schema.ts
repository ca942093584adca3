import { type Body, isHeader, type Json } from '../../../simulator/protocol/message.ts'
import { isInteger } from '../../../simulator/protocol/parse-line.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { WorkloadName } from './settings.ts'

type FieldType = 'any' | 'array' | 'integer'
type Fields = { [field: string]: FieldType }

export type SchemaViolation =
  | { kind: 'wrong-type'; expected: string }
  | { kind: 'missing-field' | 'extra-field'; field: string }
  | { kind: 'wrong-value'; field: string; expected: FieldType }

const counterReplies = { add: {}, read: { value: 'integer' } } as const

/** The payload of each successful reply, by request type (Maelstrom's doc/workloads.md). No other field is allowed. */
const replyFields: Record<WorkloadName, { [request: string]: Fields }> = {
  broadcast: { topology: {}, broadcast: {}, read: { messages: 'array' } },
  'g-set': { add: {}, read: { value: 'array' } },
  'g-counter': counterReplies,
  'pn-counter': counterReplies,
  echo: { echo: { echo: 'any' } },
  'unique-ids': { generate: { id: 'any' } },
}

/** Checks a reply as Maelstrom's clients do. They accept any fields in an error. */
export function findSchemaViolation(
  workload: WorkloadName,
  { request, reply }: Operation,
): SchemaViolation | undefined {
  if (reply === undefined || reply.body.type === 'error') return undefined
  const body: Body = reply.body
  const expected = `${request.type}_ok`
  if (body.type !== expected) return { kind: 'wrong-type', expected }
  if (body.msg_id !== undefined && !isInteger(body.msg_id))
    return { kind: 'wrong-value', field: 'msg_id', expected: 'integer' }
  const fields = replyFields[workload][request.type] ?? {}
  for (const [field, type] of Object.entries(fields)) {
    const value = body[field]
    if (value === undefined) return { kind: 'missing-field', field }
    if (!hasType(value, type)) return { kind: 'wrong-value', field, expected: type }
  }
  const extra = Object.keys(body).find((field) => !isHeader(field) && !Object.hasOwn(fields, field))
  return extra === undefined ? undefined : { kind: 'extra-field', field: extra }
}

function hasType(value: Json, type: FieldType): boolean {
  switch (type) {
    case 'any':
      return true
    case 'array':
      // Go encodes a nil slice as null, which Maelstrom treats as an empty array.
      return value === null || Array.isArray(value)
    case 'integer':
      return Number.isInteger(value)
  }
}

export function describeSchemaViolation(violation: SchemaViolation): string {
  switch (violation.kind) {
    case 'wrong-type':
      return `its "type" must be "${violation.expected}" or "error"`
    case 'missing-field':
      return `it must have the field "${violation.field}"`
    case 'extra-field':
      return `it must not have the field "${violation.field}"`
    case 'wrong-value':
      return `its "${violation.field}" must be an ${violation.expected}`
  }
}
