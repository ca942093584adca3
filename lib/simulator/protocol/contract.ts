import { type Body, isRecord, type Json } from './message.ts'

/**
 * The schema of a task's client requests, by message type. The runtime rejects invalid requests with error 12,
 * so handlers only see valid fields.
 */
export type Contract = { [type: string]: FieldKinds }

/** A field name ending in `?` is optional. */
export type FieldKinds = { [field: string]: FieldKind }

export type FieldKind = keyof typeof fieldKinds

const isString = (value: unknown) => typeof value === 'string'
const isValue = (value: unknown) => isString(value) || typeof value === 'number'
const isStringArray = (value: unknown) => Array.isArray(value) && value.every(isString)
const isValueArray = (value: unknown) => Array.isArray(value) && value.every(isValue)

const fieldKinds = {
  any: { description: 'any JSON value', matches: () => true },
  boolean: { description: 'true or false', matches: (value) => typeof value === 'boolean' },
  integer: { description: 'an integer', matches: Number.isInteger },
  number: { description: 'a number', matches: (value) => typeof value === 'number' },
  'number|null': {
    description: 'null or a number',
    matches: (value) => value === null || typeof value === 'number',
  },
  string: { description: 'a string', matches: isString },
  strings: { description: 'an array of strings', matches: isStringArray },
  value: { description: 'a number or a string', matches: isValue },
  values: { description: 'an array of numbers and strings', matches: isValueArray },
  'values|null': {
    description: 'null or an array of numbers and strings',
    matches: (value) => value === null || isValueArray(value),
  },
  object: { description: 'an object', matches: isRecord },
  objects: {
    description: 'an array of objects',
    matches: (value) => Array.isArray(value) && value.every(isRecord),
  },
  topology: {
    description: 'an object that maps node IDs to arrays of node IDs',
    matches: (value) => isRecord(value) && Object.values(value).every(isStringArray),
  },
} satisfies Record<string, { description: string; matches(value: Json): boolean }>

export const fieldKindNames = Object.keys(fieldKinds) as FieldKind[]

/** Describes the first invalid field, or returns undefined if the request is valid. */
export function findContractViolation(contract: Contract, body: Body): string | undefined {
  const schema = Object.hasOwn(contract, body.type) ? contract[body.type] : undefined
  if (schema === undefined) return undefined
  for (const declared in schema) {
    const optional = declared[declared.length - 1] === '?'
    const field = optional ? declared.slice(0, -1) : declared
    const { description, matches } = fieldKinds[schema[declared] as FieldKind]
    const value = Object.hasOwn(body, field) ? body[field] : undefined
    if (value === undefined) {
      if (!optional) return `${body.type} needs the field "${field}" (${description})`
    } else if (!matches(value)) {
      return `${body.type}.${field} must be ${description}`
    }
  }
  return undefined
}
