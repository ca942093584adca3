import { isDeepStrictEqual } from 'node:util'
import { isClient } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import type { Run } from './run.ts'
import type { StateComparison, StateRow } from './state-comparison.ts'

/**
 * The observer sees only a replica's values, so a check takes their timestamps, writers and vectors from the original
 * writes. A buggy node may have stored others. This keeps a field only if a reply or a message had it beside the value.
 * The version that a node had decides the merge, so that one stays, labeled as the write's.
 */
export function omitUnseenFields(
  run: Run,
  comparison: StateComparison,
  trigger: TraceEvent,
): StateComparison {
  const sends = run.events('send').filter(({ src }) => src === comparison.node)
  const isFromPeer = trigger.kind === 'deliver' && !isClient(trigger.src)
  const evidence: Partial<Record<StateRow['role'], EventOf<'send'>[]>> = {
    had: sends.filter(({ id }) => id < trigger.id).reverse(),
    has: sends.filter(({ id }) => id > trigger.id),
    ...(isFromPeer && { received: [run.messageOf(trigger).event] }),
  }
  const rows = comparison.rows.map((row) => {
    const messages = evidence[row.role]
    return messages ? keepSeenFields(row, messages) : row
  })
  return { ...comparison, rows }
}

function keepSeenFields(row: StateRow, messages: EventOf<'send'>[]): StateRow {
  const fields = (['ts', 'node', 'vc'] as const).filter((field) => row[field] !== undefined)
  if (fields.length === 0) return row
  const nearest = messages.find(({ body }) => listAdjacentFields(body, row.value).length > 0)
  const seen = listAdjacentFields(nearest?.body, row.value)
  const kept = { ...row }
  for (const field of fields) {
    if (seen.some((other) => isDeepStrictEqual(other, row[field]))) continue
    if (row.role === 'had') return { ...row, reason: 'as-written' }
    delete kept[field]
    // The reason compares these fields.
    delete kept.reason
  }
  return kept
}

/** The contents of the objects and arrays that directly contain the value. */
function listAdjacentFields(content: unknown, value: unknown): unknown[] {
  if (typeof content !== 'object' || content === null) return []
  const parts = Object.values(content)
  if (parts.some((part) => isDeepStrictEqual(part, value))) return parts
  return parts.flatMap((part) => listAdjacentFields(part, value))
}
