import { describe, expect, it } from 'vitest'
import { computeMetrics, envelopeBytes } from '../../../lib/simulator/trace/metrics.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, read, simulateProgram } from '../../support/run.ts'
import { crash } from '../fixtures.ts'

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
  const threeValues = [broadcast(100, 'n1', 1), broadcast(200, 'n2', 2), broadcast(300, 'n2', 3)]
  const crashingOrigin = { nodes: ['n1', 'n2'], faults: [crash('n1', 105)] }

  it.each<[string, ProgramMain, Partial<Plan>, number, number]>([
    ['runs from the first node that learns a value to the last', solution, { topology: line }, 20, 20],
    ['has a median and a maximum', solution, { topology: line, operations: threeValues }, 10, 20],
    ['excludes values that never reached every node', storeOnlyProgram, { topology: line }, 0, 0],
    ['ignores crashed nodes', solution, { topology: line, faults: [crash('n3', 50)] }, 10, 10],
    ['starts at the first node even if it later crashed', sendOnceProgram, crashingOrigin, 10, 10],
    ['is 0 if every node has crashed', storeOnlyProgram, { nodes: ['n1'], faults: [crash('n1', 200)] }, 0, 0],
  ])('%s', (_, main, plan, medianPropagationMs, maxPropagationMs) => {
    const metrics = measure(main, { operations: [broadcast(100, 'n1', 42)], ...plan })
    expect(metrics).toMatchObject({ medianPropagationMs, maxPropagationMs })
  })
})
