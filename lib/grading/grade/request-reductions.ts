import type { Body, Json } from '../../simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../simulator/trace/plan.ts'
import type { PlanReduction } from './reduction.ts'

/** With more, trying to do without each of them would take longer than reading about them. */
const mostItems = 24

/**
 * Requests that several nodes get, each left out everywhere at once: where nodes are compared that were told the same,
 * leaving it out at one of them alone would leave nothing to compare.
 */
export const sharedRequestReduction: PlanReduction = {
  count: (plan) => alike(plan.operations).length,
  keep(plan, isKept) {
    const left = new Set(alike(plan.operations).filter((_, part) => !isKept(part)))
    return asking(
      plan,
      plan.operations.filter(({ body }) => !left.has(JSON.stringify(body))),
    )
  },
}

/** The items of lists and the entries of objects in requests, left out everywhere at once for the same reason. */
export const sharedItemReduction: PlanReduction = {
  count(plan) {
    const items = itemsIn(plan)
    return items.length > mostItems ? 0 : items.length
  },
  keep(plan, isKept) {
    const left = itemsIn(plan).filter((_, part) => !isKept(part))
    return asking(
      plan,
      plan.operations.flatMap((operation) => without(operation, new Set(left))),
    )
  },
}

function asking(plan: Plan, operations: PlannedOperation[]): Plan[] {
  return operations.length === 0 ? [] : [{ ...plan, operations }]
}

/** The bodies, as JSON, of requests that more than one node gets. */
function alike(operations: PlannedOperation[]): string[] {
  const nodes = new Map<string, Set<string>>()
  for (const { body, node } of operations) {
    const text = JSON.stringify(body)
    nodes.set(text, (nodes.get(text) ?? new Set()).add(node))
  }
  return [...nodes].filter(([, { size }]) => size > 1).map(([text]) => text)
}

/** What stands in the lists of requests, and the names in their objects, as JSON. */
function itemsIn({ operations }: Plan): string[] {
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

/** The request without these items in its lists and objects; none where a field of it is one of them and nothing else. */
function without(operation: PlannedOperation, items: Set<string>): PlannedOperation[] {
  const body: Body = { type: operation.body.type }
  for (const [name, field] of Object.entries(operation.body)) {
    if (name === 'type') continue
    if (items.has(JSON.stringify(field))) return []
    body[name] = withoutItems(field, items)
  }
  return [{ ...operation, body }]
}

function withoutItems(field: Json | undefined, items: Set<string>): Json | undefined {
  if (Array.isArray(field)) return field.filter((other) => !items.has(JSON.stringify(other)))
  if (typeof field !== 'object' || field === null) return field
  return Object.fromEntries(Object.entries(field).filter(([name]) => !items.has(JSON.stringify(name))))
}
