import { isDeepStrictEqual } from 'node:util'
import { groupBy } from '../../common/collections.ts'
import type { Body, Json } from '../../simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../simulator/trace/plan.ts'
import type { PlanReduction } from './reduction.ts'

/** Above this count, removing items one by one is too slow. */
const maxItems = 24

/**
 * Removes a request from all the nodes that receive it. Some checks compare nodes that got the same input, so removing
 * it from just one node would hide the failure.
 */
export const sharedRequestReduction: PlanReduction = {
  count: (plan) => findSharedBodies(plan.operations).length,
  keep(plan, isKept) {
    const removed = new Set(findSharedBodies(plan.operations).filter((_, part) => !isKept(part)))
    return withOperations(
      plan,
      plan.operations.filter(({ body }) => !removed.has(JSON.stringify(body))),
    )
  },
}

/** Removes an array item or object key from all requests at once, for the same reason. */
export const sharedItemReduction: PlanReduction = {
  count(plan) {
    const items = listItems(plan)
    return items.length > maxItems ? 0 : items.length
  },
  keep(plan, isKept) {
    const removed = listItems(plan).filter((_, part) => !isKept(part))
    return withOperations(
      plan,
      plan.operations.flatMap((operation) => removeFromRequest(operation, new Set(removed))),
    )
  },
}

/** Keeps the plan's setup requests as they are. Returns no candidate if no other request is left, or nothing changed. */
export function withOperations(plan: Plan, remaining: PlannedOperation[]): Plan[] {
  const others = remaining.filter(({ isSetup }) => !isSetup)
  const isUnchanged = isDeepStrictEqual(
    others,
    plan.operations.filter(({ isSetup }) => !isSetup),
  )
  if (others.length === 0 || isUnchanged) return []
  return [{ ...plan, operations: [...plan.operations.filter(({ isSetup }) => isSetup), ...others] }]
}

/** The request bodies, as JSON, that are sent to more than one node. */
function findSharedBodies(operations: PlannedOperation[]): string[] {
  return [...groupBy(operations, ({ body }) => JSON.stringify(body))]
    .filter(([, group]) => group.some(({ node }) => node !== group[0].node))
    .map(([json]) => json)
}

/** The distinct array items and object keys in all requests, as JSON. */
function listItems({ operations }: Plan): string[] {
  const items = operations.flatMap(({ body }) =>
    Object.values(body).flatMap((field) => {
      if (Array.isArray(field)) return field.map((item) => JSON.stringify(item))
      return typeof field === 'object' && field !== null
        ? Object.keys(field).map((name) => JSON.stringify(name))
        : []
    }),
  )
  return [...new Set(items)]
}

/** Drops the whole request if one of its fields equals a removed item. */
function removeFromRequest(operation: PlannedOperation, items: Set<string>): PlannedOperation[] {
  const body: Body = { type: operation.body.type }
  for (const [name, field] of Object.entries(operation.body)) {
    if (name === 'type') continue
    if (items.has(JSON.stringify(field))) return []
    body[name] = removeFromField(field, items)
  }
  return [{ ...operation, body }]
}

function removeFromField(field: Json | undefined, items: Set<string>): Json | undefined {
  if (Array.isArray(field)) return field.filter((item) => !items.has(JSON.stringify(item)))
  if (typeof field !== 'object' || field === null) return field
  return Object.fromEntries(Object.entries(field).filter(([name]) => !items.has(JSON.stringify(name))))
}
