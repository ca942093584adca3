import { describe, expect, it } from 'vitest'
import { computeMetrics, envelopeBytes } from '../../../lib/simulator/trace/metrics.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, read, simulateProgram } from '../../support/run.ts'

const line = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] }

function measure(main: ProgramMain, plan: Partial<Plan>) {
  return computeMetrics(simulateProgram(main, plan).index, 'broadcast')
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

  it('is 0 rather than NaN without operations', () => {
    expect(measure(storeOnlyProgram, {})).toEqual({
      operations: 0,
      writes: 0,
      serverMessages: 0,
      serverBytes: 0,
      msgsPerOp: 0,
      msgsPerWrite: 0,
      medianPropagationMs: 0,
      maxPropagationMs: 0,
    })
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
  it('runs from the first node that learns a value to the last', () => {
    expect(measure(solution, { topology: line, operations: [broadcast(100, 'n1', 42)] })).toMatchObject({
      medianPropagationMs: 20,
      maxPropagationMs: 20,
    })
  })

  it('reports the median and maximum over all values', () => {
    const operations = [broadcast(100, 'n1', 1), broadcast(200, 'n2', 2), broadcast(300, 'n2', 3)]
    expect(measure(solution, { topology: line, operations })).toMatchObject({
      medianPropagationMs: 10,
      maxPropagationMs: 20,
    })
  })

  it('excludes values that never reached every node', () => {
    expect(
      measure(storeOnlyProgram, { topology: line, operations: [broadcast(100, 'n1', 42)] }).maxPropagationMs,
    ).toBe(0)
  })

  it('ignores crashed nodes', () => {
    const faults: Plan['faults'] = [{ kind: 'crash', node: 'n3', at: 50 }]
    expect(
      measure(solution, { topology: line, faults, operations: [broadcast(100, 'n1', 42)] }),
    ).toMatchObject({
      maxPropagationMs: 10,
    })
  })

  it('starts at the first node even if it later crashed', () => {
    const faults: Plan['faults'] = [{ kind: 'crash', node: 'n1', at: 105 }]
    const plan = { nodes: ['n1', 'n2'], faults, operations: [broadcast(100, 'n1', 42)] }
    expect(measure(sendOnceProgram, plan).maxPropagationMs).toBe(10)
  })

  it('is 0 if every node has crashed', () => {
    const faults: Plan['faults'] = [{ kind: 'crash', node: 'n1', at: 200 }]
    expect(
      measure(storeOnlyProgram, { nodes: ['n1'], faults, operations: [broadcast(100, 'n1', 42)] }),
    ).toMatchObject({
      medianPropagationMs: 0,
      maxPropagationMs: 0,
    })
  })
})
