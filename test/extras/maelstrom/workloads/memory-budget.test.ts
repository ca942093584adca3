import { expect, it } from 'vitest'
import { fitToMemory, traceLimitMb } from '../../../../lib/extras/maelstrom/workloads/memory-budget.ts'
import { createCutoffFinder } from '../../../../lib/extras/maelstrom/workloads/run-test.ts'
import type { TestSettings } from '../../../../lib/extras/maelstrom/workloads/settings.ts'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import { createPlan } from '../../../support/run.ts'

const broadcastChallenge: TestSettings = {
  workload: 'broadcast',
  nodes: 25,
  clients: 25,
  timeLimitMs: 20_000,
  rate: 100,
  latency: { kind: 'constant', ms: 100 },
  topology: 'grid',
  nemesis: ['partition'],
  nemesisIntervalMs: 10_000,
  loss: 0,
  duplicate: 0,
  seed: 1,
}

it.each<Partial<TestSettings>>([{}, { workload: 'unique-ids', nodes: 3, rate: 1000, timeLimitMs: 30_000 }])(
  "accepts a Fly.io exercise's settings: %o",
  (overrides) => {
    const settings = { ...broadcastChallenge, ...overrides }
    expect(fitToMemory(settings)).toBe(settings)
  },
)

it.each<Partial<TestSettings>>([
  { timeLimitMs: 3_600_000 },
  { rate: 10_000 },
  { clients: 2_000_000 },
  { workload: 'echo', rate: 10_000, timeLimitMs: 3_600_000 },
  { nodes: 200, rate: 1, timeLimitMs: 3_600_000, nemesisIntervalMs: 1000 },
])('suggests a smaller test that it accepts: %o', (overrides) => {
  const settings = { ...broadcastChallenge, ...overrides }
  const fitted = fitToMemory(settings)
  expect(fitted).not.toEqual(settings)
  expect(fitToMemory(fitted)).toBe(fitted)
})

it('stops a run at the message that exceeds the limit, even after the run starts over', () => {
  const body = { type: 'gossip', text: 'x'.repeat(2 ** 20) }
  const events = Array.from(
    { length: 2 * traceLimitMb },
    (_, id): TraceEvent => ({ kind: 'send', id, at: id, message: id, src: 'n1', dest: 'n2', body }),
  )
  const findCutoff = createCutoffFinder(createPlan(), { isRealTime: true })
  expect(findCutoff(events.slice(0, 100), 0)).toBeUndefined()
  expect(findCutoff(events.slice(0, 200), 0)).toBeUndefined()
  expect(findCutoff(events, 200)).toMatchObject({ length: traceLimitMb, end: { cap: 'trace-size' } })
})
