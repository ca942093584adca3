import { type Body, isHeader, type Json, type Value } from '../../../simulator/protocol/message.ts'

/**
 * Which of these values a body names. It finds what `carries` finds, with one look at the body however many values
 * there are.
 */
export function findValuesInBody(body: Body, among: ReadonlySet<Json | undefined>): Set<Value> {
  const found = new Set<Value>()
  look(body, among, found)
  return found
}

/** What `valuesIn` finds, and the texts among these values that stand inside a longer text or the name of a field. */
export function findEmbeddedValues(body: Body, among: ReadonlySet<Value>): Set<Value> {
  const found = findValuesInBody(body, among)
  const texts = [...among].filter((value) => typeof value === 'string' && value.length >= leastTelling)
  const whole = JSON.stringify(body)
  for (const text of texts)
    if (whole.includes(written(text)) || whole.includes(written(written(text)))) found.add(text)
  return found
}

/**
 * The values that a message carries. A number that stands beside the value, such as an id, can happen to equal another
 * one; so where a message seems to carry several, only those in its lists count.
 */
export function findPayloadValues(body: Body, values: ReadonlySet<Value>): Value[] {
  const plain = new Set<Value>()
  const listed = new Set<Value>()
  for (const field in body) {
    if (isHeader(field)) continue
    const given = body[field] ?? null
    look(given, values, typeof given === 'object' ? listed : plain)
  }
  const all = new Set([...plain, ...listed])
  return [...(all.size > 1 ? listed : all)]
}

/** A shorter text may stand in another by chance. */
const leastTelling = 20

/** A value as it stands in JSON, without the quotes around it. */
function written(value: Value): string {
  return JSON.stringify(value).slice(1, -1)
}

function look(part: Body | Json | undefined, among: ReadonlySet<Json | undefined>, found: Set<Value>): void {
  if (typeof part === 'string' || typeof part === 'number') {
    if (among.has(part)) found.add(part)
  } else if (Array.isArray(part)) {
    for (const item of part) look(item, among, found)
  } else if (typeof part === 'object' && part !== null) {
    for (const field of Object.keys(part)) {
      if (!isHeader(field)) look(part[field], among, found)
    }
  }
}
