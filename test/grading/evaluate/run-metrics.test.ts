import { describe, expect, it } from 'vitest'
import { computeMetrics } from '../../../lib/grading/evaluate/run-metrics.ts'
import { envelopeBytes } from '../../../lib/simulator/trace/metrics.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { ReplicaSpec } from '../../../lib/simulator/trace/replica-spec.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { crash } from '../../simulator/fixtures.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { createFullStateProgram, sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, read, request, simulateProgram, workload } from '../../support/run.ts'

const line = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] }

const removable: ReplicaSpec = {
  kind: 'removable-set',
  workload: { ...workload, removeType: 'remove' },
  removeCancels: 'all',
  convergeWithinMs: 1000,
}

function measure(
  main: ProgramMain,
  plan: Partial<Plan>,
  replicas: ReplicaSpec = { kind: 'value-set', workload },
) {
  return computeMetrics(simulateProgram(main, plan), { writeType: 'broadcast', replicas })
}

describe('the cost of a run', () => {
  it('counts node-to-node messages per operation and per write', () => {
    const operations = [
      broadcast(100, 'n1', 42),
      read(200, 'n2', 'c2'),
      read(200, 'n3', 'c3'),
      read(200, 'n1', 'c4'),
    ]
    expect(measure(solution, { topology: line, operations })).toMatchObject({
      operations: 4,
      writes: 1,
      serverMessages: 2,
      msgsPerOp: 0.5,
      msgsPerWrite: 2,
    })
  })

  it('does not count the harness’s topology requests', () => {
    expect(measure(storeOnlyProgram, { topology: line }).operations).toBe(0)
  })

  it('has no ratios or times without operations', () => {
    // Two nodes send one message in each of three rounds.
    expect(measure(createFullStateProgram(100), { until: 350 })).toEqual({
      operations: 0,
      serverMessages: 6,
      serverBytes: 6 * '{"src":"n1","dest":"n2","body":{"type":"gossip","messages":[]}}'.length,
    })
  })

  it('has no cost per operation for a membership protocol', () => {
    const membership = { kind: 'membership', dropWithinMs: 1, rejoinWithinMs: 1 } as const
    expect(measure(solution, { operations: [read(100, 'n1')] }, membership)).not.toHaveProperty('msgsPerOp')
  })

  it('counts a remove as a write', () => {
    const operations = [broadcast(100, 'n1', 42), request(200, 'n1', 'remove')]
    expect(measure(sendOnceProgram, { operations }, removable)).toMatchObject({
      writes: 2,
      msgsPerWrite: 0.5,
    })
  })

  it.each([{ loss: 1 }, { duplicate: 1 }])('counts each send once with %o', (network) => {
    expect(
      measure(sendOnceProgram, { operations: [broadcast(100, 'n1', 42)], ...network }).serverMessages,
    ).toBe(1)
  })

  it('measures the whole envelope in UTF-8 bytes', () => {
    expect(envelopeBytes('n1', 'n2', { type: 'x', text: 'a' })).toBe(
      '{"src":"n1","dest":"n2","body":{"type":"x","text":"a"}}'.length,
    )
    expect(envelopeBytes('n1', 'n2', { type: 'x', text: 'ü€😀' })).toBe(
      envelopeBytes('n1', 'n2', { type: 'x', text: '' }) + 2 + 3 + 4,
    )
  })

  it('sums the bytes of node-to-node messages', () => {
    const { serverBytes } = measure(solution, { topology: line, operations: [broadcast(100, 'n1', 'ü')] })
    const body = { type: 'broadcast', message: 'ü' }
    expect(serverBytes).toBe(envelopeBytes('n1', 'n2', body) + envelopeBytes('n2', 'n3', body))
  })
})

describe('propagation time', () => {
  const threeValues = [broadcast(100, 'n1', 1), broadcast(200, 'n2', 2), broadcast(300, 'n2', 3)]
  const crashingOrigin = { nodes: ['n1', 'n2'], faults: [crash('n1', 105)] }

  it.each<[string, ProgramMain, Partial<Plan>, number, number]>([
    ['runs from the first node that learns a value to the last', solution, { topology: line }, 20, 20],
    ['has a median and a maximum', solution, { topology: line, operations: threeValues }, 10, 20],
    ['ignores crashed nodes', solution, { topology: line, faults: [crash('n3', 50)] }, 10, 10],
    ['starts at the first node even if it later crashed', sendOnceProgram, crashingOrigin, 10, 10],
  ])('%s', (_, main, plan, medianPropagationMs, maxPropagationMs) => {
    const metrics = measure(main, { operations: [broadcast(100, 'n1', 42)], ...plan })
    expect(metrics).toMatchObject({ medianPropagationMs, maxPropagationMs })
  })

  const partition = (from: number): Plan['faults'] => [
    { kind: 'partition', name: 'p', from, to: 5500, links: [{ from: ['n2'], to: ['n1'] }] },
  ]

  it('includes the wait for a partition to heal', () => {
    // n2's values, from 200 and 300 ms, cross in the round at 6 s.
    expect(
      measure(createFullStateProgram(1000), { operations: threeValues, faults: partition(0) }),
    ).toMatchObject({ medianPropagationMs: 5710, maxPropagationMs: 5810 })
  })

  it.each([
    [1, 250, 10],
    [2, 150, undefined],
  ])('has no maximum if %i of 3 values never arrive', (count, from, medianMs) => {
    const metrics = measure(sendOnceProgram, { operations: threeValues, faults: partition(from) })
    expect(metrics.incompleteValues).toBe(count)
    expect(metrics.medianPropagationMs).toBe(medianMs)
    expect(metrics).not.toHaveProperty('maxPropagationMs')
  })

  it('is omitted if every node has crashed', () => {
    const plan = { operations: threeValues, faults: [crash('n1', 500), crash('n2', 500)] }
    expect(measure(sendOnceProgram, plan)).not.toHaveProperty('maxPropagationMs')
  })

  it.each<ReplicaSpec>([removable, { kind: 'counter' }, { kind: 'register-store', conflicts: 'siblings' }])(
    'is omitted for a $kind',
    (replicas) => {
      const metrics = measure(sendOnceProgram, { operations: threeValues }, replicas)
      expect([metrics.medianPropagationMs, metrics.maxPropagationMs]).toEqual([undefined, undefined])
    },
  )
})
