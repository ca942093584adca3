import type { Value } from '../../../simulator/protocol/message.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import { findValuesInBody } from '../values-in-message.ts'

/** A shorter value could appear inside a string by coincidence. The values of a shrunk run are this short. */
const minSubstringLength = 4

/**
 * Whether nodes encode values, for example as a JSON string or as object keys. Most tasks allow this.
 * If they do, a message may carry a value even though we can't find it there.
 */
export const usesCustomEncoding = memoizePerRun((run): boolean => {
  const { index } = run
  const unseen = new Set(index.replicaState.keys())
  for (const { event } of index.serverMessages)
    for (const value of findValuesInBody(event.body, unseen)) unseen.delete(value)
  const candidates = [...index.replicaState.values()].filter(
    ({ value }) => unseen.has(value) && index.operations.some(({ request }) => containsValue(request, value)),
  )
  const wasLearnedFromPeer = candidates.some(({ learned }) =>
    [...learned.values()].some((learn) => run.triggerOf(learn).kind === 'node'),
  )
  // In a short run, every message may have been dropped, so also search the bodies.
  const sample = candidates.find(({ value }) => String(value).length >= minSubstringLength)
  return (
    wasLearnedFromPeer ||
    (sample !== undefined && index.serverMessages.some(({ event }) => embeds(event.body, sample.value)))
  )
})

/** Shown instead of claiming that a value was never sent. */
export const customEncodingNote =
  "Your messages encode their values, so the workbench can't tell which ones carried this value."

function embeds(part: unknown, value: Value): boolean {
  const text = String(value)
  // A timestamp may have an integer's digits by coincidence.
  const hasText = (whole: string) =>
    whole.includes(text) && (!/^\d+$/.test(text) || whole.split(/\D+/).includes(text))
  if (typeof part === 'string') return part !== text && hasText(part)
  if (typeof part !== 'object' || part === null) return false
  return Object.entries(part).some(([field, inner]) => hasText(field) || embeds(inner, value))
}
