import { type Body, isHeader, type Json, type Value } from '../../simulator/protocol/message.ts'
import { isLazyBody, readPayload } from '../../simulator/trace/lazy-body.ts'

/** Like `containsValue`, but tests all the candidates in one pass over the body. */
export function findValuesInBody(body: Body, candidates: { has(value: Value): boolean }): Set<Value> {
  const found = new Set<Value>()
  collectValues(isLazyBody(body) ? flattenPayload(readPayload(body)) : body, candidates, found)
  return found
}

const flatPayloads = new WeakMap<object, Value[]>()

/** Many lazy bodies share one payload, and an array is much faster to scan than nested objects. */
function flattenPayload(payload: Body): Value[] {
  const values = flatPayloads.get(payload) ?? []
  if (!flatPayloads.has(payload))
    collectValues(payload, { has: () => true }, { add: (value) => values.push(value) })
  flatPayloads.set(payload, values)
  return values
}

/**
 * The values that a message carries. A scalar field such as an ID can equal a value by coincidence,
 * so if several values match, only those inside arrays or objects count.
 */
export function findPayloadValues(body: Body, values: ReadonlySet<Value>): Value[] {
  const scalars = new Set<Value>()
  const nested = new Set<Value>()
  const payload = readPayload(body)
  for (const field in payload) {
    if (isHeader(field)) continue
    const content = payload[field] ?? null
    collectValues(content, values, typeof content === 'object' ? nested : scalars)
  }
  const all = new Set([...scalars, ...nested])
  return [...(all.size > 1 ? nested : all)]
}

function collectValues(
  part: Body | Json | undefined,
  candidates: { has(value: Value): boolean },
  found: { add(value: Value): unknown },
): void {
  if (typeof part === 'string' || typeof part === 'number') {
    if (candidates.has(part)) found.add(part)
  } else if (Array.isArray(part)) {
    for (const item of part) collectValues(item, candidates, found)
  } else if (typeof part === 'object' && part !== null) {
    for (const field of Object.keys(part)) {
      if (!isHeader(field)) collectValues(part[field], candidates, found)
    }
  }
}
