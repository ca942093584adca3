import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { EventQueue, toMicros, toMs } from '../../../lib/simulator/cluster/event-queue.ts'

describe('the event queue', () => {
  it('orders entries by time, then by insertion', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(20)), (times) => {
        const queue = new EventQueue<{ at: number; order: number }>()
        const entries = times.map((at, order) => ({ at, order }))
        for (const entry of entries) queue.schedule(entry.at, entry)
        const expected = entries.toSorted((a, b) => a.at - b.at || a.order - b.order)
        expect(entries.map(() => queue.next())).toEqual(expected)
      }),
      { numRuns: 200 },
    )
  })

  it('advances the clock to each dequeued entry', () => {
    const queue = new EventQueue<string>()
    queue.schedule(30, 'later')
    queue.schedule(10, 'sooner')
    const results = [queue.now, queue.next(), queue.now, queue.next(), queue.now]
    expect(results).toEqual([0, 'sooner', 10, 'later', 30])
  })

  it('peeks at the next due time, and returns undefined when empty', () => {
    const queue = new EventQueue<string>()
    queue.schedule(5, 'one')
    expect([queue.nextDueAt, queue.nextDueAt, queue.next()]).toEqual([5, 5, 'one'])
    expect([queue.nextDueAt, queue.next()]).toEqual([undefined, undefined])
  })
})

it('time conversions round to the microsecond', () => {
  expect([toMicros(0.1 + 0.2), toMs(toMicros(1.2345678))]).toEqual([300, 1.235])
})
