import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { Contract } from '../protocol/contract.ts'
import type { Body, Json } from '../protocol/message.ts'
import type { PlanDraft } from './plan.ts'

const valueKinds = ['value', 'values', 'values|null']

/** Above every integer that a scenario uses, and small enough for a signed 32-bit integer. */
const substitutes = { min: 100_000_000, max: 999_999_999 }

/** Whether the task broadcasts values or stores them in a set. */
export function hasValueFields(contract: Contract): boolean {
  return Object.values(contract).some((fields) =>
    Object.values(fields).some((kind) => valueKinds.includes(kind)),
  )
}

/**
 * Replaces each value that isn't a non-negative 32-bit integer with one that is, also inside an array. The substitute
 * depends only on the value, so repeated values stay repeated, and 1 and "1" stay distinct.
 */
function toIntegerValue(value: Json): Json {
  if (Array.isArray(value)) return value.map(toIntegerValue)
  const isSmallInteger = typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < 2 ** 31
  if (value === null || isSmallInteger) return value
  const { min, max } = substitutes
  const digest = hash('sha256', JSON.stringify(value), 'buffer').readUInt32BE()
  return min + (digest % (max - min + 1))
}

/** The fields of a request that hold a value or an array of values. */
export function listValueFields(contract: Contract, request: Body): string[] {
  return Object.keys(request).filter((field) => valueKinds.includes(contract[request.type]?.[field] ?? ''))
}

/** The values in a plan's requests, with repeats. */
export function listPlanValues({ contract, operations }: PlanDraft): Json[] {
  return operations.flatMap(({ body }) =>
    listValueFields(contract, body).flatMap((field) => body[field] ?? []),
  )
}

export function mapRequestValues(contract: Contract, request: Body, map: (value: Json) => Json): Body {
  const fields = listValueFields(contract, request).map((field) => {
    const content = request[field] as Json
    return [field, Array.isArray(content) ? content.map((value) => map(value)) : map(content)]
  })
  return { ...request, ...Object.fromEntries(fields) }
}

const toIntegerRequest = (contract: Contract, request: Body) =>
  mapRequestValues(contract, request, toIntegerValue)

/** Whether `toIntegerPlan` would leave these requests as they are. */
export function hasOnlyIntegers(contract: Contract, requests: Body[]): boolean {
  return requests.every((request) => isDeepStrictEqual(toIntegerRequest(contract, request), request))
}

/** Limits a plan to the values that Maelstrom's broadcast and g-set workloads send: non-negative integers. */
export function toIntegerPlan<Draft extends PlanDraft>(plan: Draft): Draft {
  if (!hasValueFields(plan.contract)) return plan
  const operations = plan.operations.map((operation) => ({
    ...operation,
    body: toIntegerRequest(plan.contract, operation.body),
  }))
  return { ...plan, operations, integersOnly: true }
}
