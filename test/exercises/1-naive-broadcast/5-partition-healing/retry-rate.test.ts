import { describe, expect, it } from 'vitest'
import { limitsRetryRate } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { partitionOneWay } from '../../../../lib/grading/scenarios/partitions.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned, twoNodePartition } from '../../../support/partitioned.ts'
import { storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast } from '../../../support/run.ts'

const check = (main: ProgramMain, plan: Partial<Plan> = {}) =>
  applyRule(limitsRetryRate, runPartitioned(main, plan))

/** n1 periodically sends n2 a message that carries no value. */
const pingEvery = (everyMs: number) => (node: Node) => {
  storeOnlyProgram(node)
  if (node.id === 'n1') node.every(everyMs, () => node.send('n2', { type: 'ping', hops: 3, sequence: 12 }))
}

describe('limitsRetryRate accepts', () => {
  const burst = Array.from({ length: 30 }, (_, i) => broadcast(2000 + i, 'n1', 9000 + i, `c${i + 1}`))
  const oneWay = { faults: [{ ...twoNodePartition, links: partitionOneWay(['n2'], ['n1']) }] }
  const acksMany = (node: Node) => {
    storeOnlyProgram(node)
    if (node.id === 'n1')
      node.every(500, () => {
        for (let id = 1; id <= 30; id++) node.send('n2', { type: 'ack', id })
      })
  }
  const pullsOften = (node: Node) => {
    storeOnlyProgram(node)
    node.on('pull', () => ({ type: 'pull_ok', messages: [4711] }))
    if (node.id === 'n1') node.every(10, () => void node.rpc('n2', { type: 'pull' }).catch(() => {}))
  }

  it.each<[string, ProgramMain, Partial<Plan>?]>([
    ['twenty sends of a value per second', createRetryingProgram(50)],
    ['twenty identical messages without a value per second', pingEvery(50)],
    ['many different messages without a value', acksMany],
    ['many values that each stay within the limit', createRetryingProgram(500), { operations: burst }],
    ['any rate in the unblocked direction', createRetryingProgram(10), oneWay],
    ['any rate after the heal', createRetryingProgram(10), { operations: [broadcast(6000, 'n1', 1)] }],
    ['any number of replies', pullsOften, oneWay],
  ])('%s', (_, main, plan = {}) => {
    expect(check(main, plan)).toEqual({ kind: 'holds' })
  })
})

describe('limitsRetryRate rejects', () => {
  it('21 sends of a value in one second', () => {
    expect(check(createRetryingProgram(49))).toMatchObject({
      reason: 'retry-rate-exceeded',
      at: 2980,
      value: 4711,
      expected: 20,
      actual: 21,
      steps: [2000, 2049, 2098, 2980].map((at) => ({ at, link: { from: 'n1', to: 'n2' } })),
    })
  })

  it('21 sends of a value inside an array', () => {
    const main = (node: Node) => {
      storeOnlyProgram(node)
      if (node.id === 'n1') node.every(49, () => node.send('n2', { type: 'sync', messages: [1, 4711] }))
    }
    expect(check(main)).toMatchObject({ value: 4711, actual: 21 })
  })

  it('21 identical messages without a value in one second', () => {
    expect(check(pingEvery(49))).toMatchObject({ reason: 'probe-rate-exceeded', expected: 20, actual: 21 })
  })
})
