import { expect, it } from 'vitest'
import { normalizeRealTimeEvents } from '../../../../lib/extras/maelstrom/processes/normalize-events.ts'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import { createPlan } from '../../../support/run.ts'

it('attributes the state in the first poll to the start event', () => {
  const events: TraceEvent[] = [
    { kind: 'start', id: 0, at: 0, node: 'n1', isRestart: false },
    { kind: 'learn', id: 1, at: 12, node: 'n1', value: 'n2 is alive' },
  ]
  expect(normalizeRealTimeEvents(events, createPlan(), new Map())[1]).toMatchObject({
    kind: 'learn',
    at: 0,
    cause: 0,
  })
})

it('attributes each value to the first message that carried it, among those that shared a poll', () => {
  const deliveries = [7, 8, 7].flatMap((value, message): TraceEvent[] => {
    const common = { at: message, message, src: 'n2', dest: 'n1' }
    return [
      { ...common, kind: 'send', id: 2 * message, body: { type: 'gossip', value } },
      { ...common, kind: 'deliver', id: 2 * message + 1 },
    ]
  })
  const events: TraceEvent[] = [
    ...deliveries,
    { kind: 'learn', id: 6, at: 30, node: 'n1', value: 8 },
    { kind: 'learn', id: 7, at: 30, node: 'n1', value: 7 },
  ]
  const normalized = normalizeRealTimeEvents(events, createPlan(), new Map([1, 3, 5].map((id) => [id, 1])))
  expect(normalized.filter(({ kind }) => kind === 'learn')).toMatchObject([
    { value: 7, at: 0 },
    { value: 8, at: 1 },
  ])
})
