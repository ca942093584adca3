import { isClient, type Value } from '../../protocol/message.ts'
import { carries } from '../../trace/facts.ts'
import { onceARun } from '../once-a-run.ts'
import { valuesIn } from './values-in-message.ts'

/** A shorter value may be part of a text by chance. */
const leastLength = 5

/**
 * Whether nodes send values in a form of their own, such as JSON in a string or the keys of an object. Most tasks allow
 * that, and then it proves nothing that a value can't be found in a message.
 */
export const encodesValues = onceARun(({ trace, facts }): boolean => {
  const unseen = new Set([...facts.knowledge.values()].map(({ value }) => value))
  for (const { event } of facts.serverMessages)
    for (const value of valuesIn(event.body, unseen)) unseen.delete(value)
  const suspects = [...facts.knowledge.values()].filter(
    ({ value }) => unseen.has(value) && facts.operations.some(({ request }) => carries(request, value)),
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
    (sample !== undefined && facts.serverMessages.some(({ event }) => embeds(event.body, sample.value)))
  )
})

/** What to say in place of a claim that a value wasn't sent. */
export const encodedNote =
  "Your messages encode their values, so the workbench can't tell which of them carried it."

function embeds(part: unknown, value: Value): boolean {
  const text = String(value)
  if (typeof part === 'string') return part !== text && part.includes(text)
  if (typeof part !== 'object' || part === null) return false
  return Object.entries(part).some(([field, inner]) => field.includes(text) || embeds(inner, value))
}
