import { expect, it } from 'vitest'
import {
  describeExceededFloodLimit,
  describeExceededLimit,
  fitToMemory,
  traceLimitMb,
} from '../../../../lib/extras/maelstrom/workloads/memory-budget.ts'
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

const describeAnyLimit = (settings: TestSettings) =>
  describeExceededLimit(settings) ?? describeExceededFloodLimit(settings)

it.each<Partial<TestSettings>>([
  {},
  { timeLimitMs: 60_000 },
  { topology: 'total' },
  { workload: 'unique-ids', nodes: 3, rate: 1000, timeLimitMs: 30_000 },
  { workload: 'echo', nodes: 200, rate: 1000, timeLimitMs: 30_000 },
  { workload: 'g-set', nodes: 100, rate: 1000, timeLimitMs: 10_000 },
  { nodes: 200 },
  { nodes: 100, rate: 500, timeLimitMs: 10_000 },
  { nodes: 100, rate: 1000, timeLimitMs: 10_000, topology: 'tree4' },
])('accepts %o', (overrides) => {
  expect(describeAnyLimit({ ...broadcastChallenge, ...overrides })).toBeUndefined()
})

it.each<[Partial<TestSettings>, string]>([
  [{ timeLimitMs: 3_600_000 }, '234 MB'],
  [{ rate: 10_000 }, '234 MB'],
  [{ clients: 2_000_000 }, '234 MB'],
  [{ workload: 'echo', rate: 10_000, timeLimitMs: 3_600_000 }, '234 MB'],
  [{ nodes: 200, rate: 1, timeLimitMs: 3_600_000, nemesisIntervalMs: 1000 }, '234 MB'],
  [{ nodes: 100, rate: 1000, timeLimitMs: 10_000 }, '1,305,000 messages'],
  [{ nodes: 100, rate: 600, timeLimitMs: 10_000 }, '350 MB'],
  [{ nodes: 200, timeLimitMs: 60_000 }, '350 MB'],
  [{ nodes: 200, topology: 'total' }, '350 MB'],
  [{ timeLimitMs: 60_000, topology: 'total' }, '1,728,000 messages'],
])('rejects %o, and suggests a smaller test that it accepts', (overrides, phrase) => {
  const settings = { ...broadcastChallenge, ...overrides }
  expect(describeAnyLimit(settings)).toContain(phrase)
  expect(describeAnyLimit(fitToMemory(settings))).toBeUndefined()
})

it('lowers a fractional rate no further than a whole one', () => {
  const fitRate = (rate: number) => fitToMemory({ ...broadcastChallenge, rate }).rate
  expect(fitRate(9999.5)).toBe(fitRate(10_000))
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
