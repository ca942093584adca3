import { isClient, type Value } from '../../../simulator/protocol/message.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import { findValuesInBody } from './values-in-message.ts'

/** A shorter value may be part of a text by chance. */
const leastLength = 5

/**
 * Whether nodes send values in a form of their own, such as JSON in a string or the keys of an object. Most tasks allow
 * that, and then it proves nothing that a value can't be found in a message.
 */
export const usesCustomEncoding = memoizePerRun(({ trace, index }): boolean => {
  const unseen = new Set([...index.replicaState.values()].map(({ value }) => value))
  for (const { event } of index.serverMessages)
    for (const value of findValuesInBody(event.body, unseen)) unseen.delete(value)
  const suspects = [...index.replicaState.values()].filter(
    ({ value }) => unseen.has(value) && index.operations.some(({ request }) => containsValue(request, value)),
  )
  const wasTaught = suspects.some(({ learned }) =>
    [...learned.values()].some(({ cause }) => {
      const event = trace.events[cause ?? -1]
      return event?.kind === 'deliver' && !isClient(event.src)
    }),
  )
  // In a small run no message may have arrived at all.
  const sample = suspects.find(({ value }) => String(value).length >= leastLength)
  return (
    wasTaught ||
    (sample !== undefined && index.serverMessages.some(({ event }) => embeds(event.body, sample.value)))
  )
})

/** What to say in place of a claim that a value wasn't sent. */
export const customEncodingNote =
  "Your messages encode their values, so the workbench can't tell which ones carried this value."

function embeds(part: unknown, value: Value): boolean {
  const text = String(value)
  if (typeof part === 'string') return part !== text && part.includes(text)
  if (typeof part !== 'object' || part === null) return false
  return Object.entries(part).some(([field, inner]) => field.includes(text) || embeds(inner, value))
}
