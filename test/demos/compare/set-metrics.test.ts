import { describe, expect, it } from 'vitest'
import {
  findRequestedElements,
  lingeringElementsMetric,
  messageSizeMetric,
  missingElementsMetric,
} from '../../../lib/demos/compare/set-metrics.ts'
import { envelopeBytes } from '../../../lib/simulator/trace/metrics.ts'
import type { Plan, PlannedOperation } from '../../../lib/simulator/trace/plan.ts'
import gSet from '../../../solutions/4-epidemic-crdts/2-twopset/references/g-set.ts'
import lwwSet from '../../../solutions/4-epidemic-crdts/2-twopset/references/lww-set.ts'
import orSet from '../../../solutions/4-epidemic-crdts/2-twopset/references/or-set.ts'
import twoPhaseSet from '../../../solutions/4-epidemic-crdts/2-twopset/solution.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { twoNodePartition } from '../../support/partitioned.ts'
import { simulateProgram } from '../../support/run.ts'

const nodes = ['n1', 'n2']
const op = (at: number, node: string, type: 'add' | 'remove', client: string): PlannedOperation => ({
  at,
  node,
  client,
  body: { type, element: 7 },
})
/** Add, remove and re-add, with time to converge in between. */
const sequential = [op(100, 'n1', 'add', 'c1'), op(1000, 'n2', 'remove', 'c2'), op(2000, 'n1', 'add', 'c3')]
/** The remove and the re-add happen on opposite sides of the partition. */
const concurrent = [op(100, 'n1', 'add', 'c1'), op(2000, 'n2', 'remove', 'c2'), op(2300, 'n1', 'add', 'c3')]
const partition = { ...twoNodePartition, from: 1500, to: 3000 }

const simulate = (main: ProgramMain, operations: PlannedOperation[], overrides: Partial<Plan> = {}) =>
  simulateProgram(main, {
    nodes,
    operations,
    ...overrides,
    observe: { request: { type: 'read' }, reply: 'read_ok', field: 'elements' },
    contract: { add: { element: 'value' }, remove: { element: 'value' }, read: {} },
  })

const lingering = lingeringElementsMetric((run) => findRequestedElements(run, 'remove'))
const missing = missingElementsMetric('gone', (run) => findRequestedElements(run, 'add'))

describe('lingeringElementsMetric', () => {
  it.each([
    ['a G-Set', gSet, 1],
    ['a 2P-Set', twoPhaseSet, 0],
    ['an LWW-set', lwwSet, 0],
    ['an OR-set', orSet, 0],
  ])('counts removed elements that remain in %s', (_, set, count) => {
    expect(lingering.measure(simulate(set, sequential.slice(0, 2)))).toBe(count)
  })
})

describe('missingElementsMetric', () => {
  it.each([
    ['a G-Set', gSet, 0],
    ['a 2P-Set', twoPhaseSet, 1],
    ['an LWW-set', lwwSet, 0],
    ['an OR-set', orSet, 0],
  ])('counts re-added elements missing from %s', (_, set, count) => {
    expect(missing.measure(simulate(set, sequential))).toBe(count)
  })

  it.each([
    ['an LWW-set without skew', lwwSet, 0, 0],
    ['an LWW-set with a fast clock on the removing node', lwwSet, 500, 1],
    ['an OR-set with skew', orSet, 500, 0],
    ['a 2P-Set', twoPhaseSet, 0, 1],
  ])('counts concurrent adds lost by %s', (_, set, skewMs, count) => {
    const run = simulate(set, concurrent, { faults: [partition], skew: { n2: skewMs } })
    expect(missing.measure(run)).toBe(count)
  })
})

describe('findRequestedElements', () => {
  it('returns the distinct elements since a given time', () => {
    const run = simulate(gSet, sequential)
    expect(findRequestedElements(run, 'add')).toEqual([7])
    expect(findRequestedElements(run, 'add', 1500)).toEqual([7])
    expect(findRequestedElements(run, 'add', 2500)).toEqual([])
  })
})

describe('messageSizeMetric', () => {
  const size = messageSizeMetric(500)

  it('averages the messages sent since a given time', () => {
    const run = simulate(gSet, sequential)
    const sent = run.index.serverMessages.filter(({ event }) => event.at >= 500)
    const bytes = envelopeBytes('n1', 'n2', { type: 'state', elements: [7] })
    expect(sent.length).toBeGreaterThan(10)
    expect(size.measure(run)).toBe(bytes)
  })

  it('is null if nothing was sent', () => {
    expect(size.measure(simulate(() => {}, []))).toBeNull()
  })
})
