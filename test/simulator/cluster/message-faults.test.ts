import { describe, expect, it } from 'vitest'
import type { Fault } from '../../../lib/simulator/trace/plan.ts'
import { deliveryTimes, eventsOfKind } from '../../support/run.ts'
import { sendNotesAt } from '../fixtures.ts'

const slowDown = (from: number, to: number, ms: number): Fault => ({
  kind: 'latency',
  from,
  to,
  latency: { kind: 'constant', ms },
})
const drop = (at: number, message = 'n1>n2#2'): Fault => ({ kind: 'drop-message', at, message })
const duplicate = (at: number): Fault => ({ kind: 'duplicate-message', at, message: 'n1>n2#2' })
const pause: Fault = { kind: 'pause', node: 'n2', from: 150, to: 300 }

it('applies the latest active latency fault to each message when it is sent', () => {
  const run = sendNotesAt([0, 100, 200, 300, 400], [slowDown(100, 400, 30), slowDown(200, 300, 50)])
  expect(deliveryTimes(run, 'n1', 'n2')).toEqual([10, 130, 250, 330, 410])
})

describe('a fault for one message', () => {
  it.each<[string, Fault[], number[], number[]]>([
    ['drops it in flight', [drop(205)], [110], [205]],
    ['drops it just before it arrives', [drop(210)], [110], [210]],
    ['drops it at a paused node', [pause, drop(250)], [110], [250]],
    ['does nothing before it is sent', [drop(200)], [110, 210], []],
    ['does nothing after it has arrived', [drop(211), duplicate(211)], [110, 210], []],
    ['does nothing on another link', [drop(205, 'n2>n1#2')], [110, 210], []],
    ['duplicates it with the same latency', [duplicate(204)], [110, 210, 214], []],
    ['duplicates it at a paused node', [pause, duplicate(295)], [110, 300, 305], []],
    ['drops both copies', [duplicate(204), drop(205)], [110], [205, 205]],
  ])('%s', (_, faults, deliveredAt, droppedAt) => {
    const run = sendNotesAt([100, 200], faults)
    expect(deliveryTimes(run, 'n1', 'n2')).toEqual(deliveredAt)
    expect(eventsOfKind(run, 'drop')).toMatchObject(droppedAt.map((at) => ({ at, reason: 'manual' })))
  })
})
