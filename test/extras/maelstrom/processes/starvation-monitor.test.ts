import { expect, it } from 'vitest'
import {
  type CpuSample,
  computeStarvation,
} from '../../../../lib/extras/maelstrom/processes/starvation-monitor.ts'

const sampleThreads = (at: number, threads: [group: number, waitedMs: number][]): CpuSample => ({
  at,
  threads: new Map(threads.map(([group, waitedMs], id) => [`${id}`, { group, waitedMs }])),
  idleMs: 0,
  totalMs: 0,
})

it("adds up the waits of a node's threads, and reports the worst node", () => {
  const before = sampleThreads(0, [
    [1, 5000],
    [2, 0],
  ])
  const after = sampleThreads(2000, [
    [1, 5200],
    [2, 400],
    [2, 600],
  ])
  expect(computeStarvation(before, after)).toBe(0.5)
})

it('falls back to the idle time of the whole machine', () => {
  const before = { at: 0, threads: undefined, idleMs: 1000, totalMs: 1000 }
  expect(computeStarvation(before, { ...before, at: 2000, idleMs: 1010, totalMs: 5000 })).toBe(1)
  expect(computeStarvation(before, { ...before, at: 2000, idleMs: 2000, totalMs: 5000 })).toBe(0)
})
