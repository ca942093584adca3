import { expect, it } from 'vitest'
import type { TraceEvent } from '../../../../lib/simulator/trace/event.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../../support/run.ts'
import { estimateMean, measureRun } from './metrics.ts'

type Hop = [src: string, dest: string, values: number[], sentAt: number, deliveredAt?: number]

function toTrace(hops: Hop[]): Trace {
  const events = hops
    .flatMap(([src, dest, values, at, deliveredAt], message) => [
      { kind: 'send', at, message, src, dest, body: { type: 'gossip', values } },
      ...(deliveredAt === undefined ? [] : [{ kind: 'deliver', at: deliveredAt, message, src, dest }]),
    ])
    .sort((a, b) => a.at - b.at)
    .map((event, id) => ({ ...event, id }) as TraceEvent)
  return { version: 1, plan: createPlan({ nodes: ['n1', 'n2'] }), events, end: { kind: 'finished', at: 500 } }
}

const lostValue: Hop[] = [
  ['n1', 'n2', [], 0, 10],
  ['c1', 'n1', [7], 100, 100],
  ['n1', 'n2', [7], 110],
]

it("measures until each value's first delivery, and counts messages from the first write", () => {
  const trace = toTrace([
    ...lostValue,
    ['c2', 'n1', [8], 120, 120],
    ['n1', 'n2', [7, 8], 130, 400],
    ['n1', 'n2', [7, 8], 140, 150],
  ])
  expect(measureRun(trace, [7, 8])).toEqual({ latencyMs: (50 + 30) / 2, messages: 3 })
})

it('reports an infinite latency if a value misses a node', () => {
  expect(measureRun(toTrace(lostValue), [7]).latencyMs).toBe(Number.POSITIVE_INFINITY)
})

it('gives two samples a standard error of half their distance', () => {
  expect(estimateMean([10, 16])).toEqual({ mean: 13, standardError: 3 })
})
