import type { Body, Json } from './message.ts'

/**
 * The schema of a task's client requests, by message type. The runtime rejects invalid requests with error 12,
 * so handlers only see valid fields. A field name ending in `?` is optional.
 */
export type Contract = { [type: string]: { [field: string]: FieldKind } }

export type FieldKind =
  | 'any'
  | 'boolean'
  | 'integer'
  | 'number'
  | 'string'
  | 'strings'
  | 'value'
  | 'values'
  | 'topology'
  | 'object'
  | 'values|null'

/** Describes the first invalid field, or returns undefined if the request is valid. */
export function findContractViolation(contract: Contract, body: Body): string | undefined {
  const schema = Object.hasOwn(contract, body.type) ? contract[body.type] : undefined
  if (schema === undefined) return undefined
  for (const declared in schema) {
    const optional = declared[declared.length - 1] === '?'
    const field = optional ? declared.slice(0, -1) : declared
    const kind = schema[declared] as FieldKind
    const value = Object.hasOwn(body, field) ? body[field] : undefined
    if (value === undefined) {
      if (!optional) return `${body.type} needs the field "${field}" (${kindDescriptions[kind]})`
    } else if (!matchesKind(kind, value)) {
      return `${body.type}.${field} must be ${kindDescriptions[kind]}`
    }
  }
  return undefined
}

function matchesKind(kind: FieldKind, value: Json): boolean {
  switch (kind) {
    case 'any':
      return true
    case 'boolean':
      return typeof value === 'boolean'
    case 'integer':
      return Number.isInteger(value)
    case 'number':
      return typeof value === 'number'
    case 'string':
      return typeof value === 'string'
    case 'strings':
      return isArrayOf(value, 'string')
    case 'value':
      return isValue(value)
    case 'values':
      return isArrayOf(value, 'value')
    case 'values|null':
      return value === null || isArrayOf(value, 'value')
    case 'object':
      return isRecord(value)
    case 'topology':
      return isRecord(value) && everyEntry(value, (neighbors) => isArrayOf(neighbors, 'string'))
  }
}

function isValue(value: Json): boolean {
  return typeof value === 'string' || typeof value === 'number'
}

function isArrayOf(value: Json, kind: 'string' | 'value'): boolean {
  if (!Array.isArray(value)) return false
  for (let index = 0; index < value.length; index++) {
    const item = value[index] as Json
    if (kind === 'string' ? typeof item !== 'string' : !isValue(item)) return false
  }
  return true
}

function isRecord(value: Json): value is { [key: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function everyEntry(record: { [key: string]: Json }, predicate: (entry: Json) => boolean): boolean {
  for (const key in record) if (!predicate(record[key] as Json)) return false
  return true
}

const kindDescriptions: { [kind in FieldKind]: string } = {
  any: 'any JSON value',
  boolean: 'true or false',
  integer: 'a whole number',
  number: 'a number',
  string: 'a string',
  strings: 'a list of strings',
  value: 'a number or a string',
  values: 'a list of numbers and strings',
  'values|null': 'null or a list of numbers and strings',
  object: 'an object',
  topology: 'an object of lists of node ids',
}
