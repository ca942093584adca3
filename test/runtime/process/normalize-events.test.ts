import { expect, it } from 'vitest'
import { normalizeRealTimeEvents } from '../../../lib/runtime/process/normalize-events.ts'
import type { TraceEvent } from '../../../lib/simulator/trace/event.ts'

it('attributes the state in the first poll to the start event', () => {
  const events: TraceEvent[] = [
    { kind: 'start', id: 0, at: 0, node: 'n1', isRestart: false },
    { kind: 'learn', id: 1, at: 12, node: 'n1', value: 'n2 is alive' },
  ]
  expect(normalizeRealTimeEvents(events, undefined)[1]).toMatchObject({ kind: 'learn', at: 0, cause: 0 })
})
