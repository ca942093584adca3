import { expect, it } from 'vitest'
import { definePlans, type PlanSetup } from '../../../lib/rules/scenarios/define-plans.ts'

const observe = { request: { type: 'read' }, reply: 'read_ok', field: 'value' }
const plan = definePlans({ contract: {}, nodes: ['n1', 'n2'], observe, settleMs: 1000, lingerMs: 50 })
const write = { at: 100, node: 'n1', body: { type: 'write' } }

it('gives each request its own client, unless it names one', () => {
  const { operations } = plan({ requests: [write, { ...write, client: 'c1' }] })
  expect(operations.map(({ client }) => client)).toEqual(['c1', 'c1', 'c3', 'c4'])
})

it.each<[PlanSetup, number[], number]>([
  [{}, [100, 1100, 1100], 1150],
  [{ readAt: 500 }, [100, 500, 500], 550],
  [{ readAt: 'never' }, [100], 150],
  [{ until: 9000 }, [100, 1100, 1100], 9000],
])('schedules the final reads and the end for %j', (setup, times, until) => {
  expect(plan({ requests: [write], ...setup })).toMatchObject({
    operations: times.map((at) => ({ at })),
    until,
  })
})

it('reads each key of a store, but a single value without a key', () => {
  const listKeys = (setup: PlanSetup) => plan(setup).operations.map(({ body }) => body.key)
  expect(listKeys({ observe: { ...observe, keys: ['x', 'y'] } })).toEqual(['x', 'x', 'y', 'y'])
  expect(listKeys({ observe: { ...observe, keys: ['counter'], isSingle: true } })).toEqual([
    undefined,
    undefined,
  ])
})
