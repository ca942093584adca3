import { describe, expect, it } from 'vitest'
import { checkTrafficAfterHeal } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks/traffic-after-heal.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { storeOnlyProgram } from '../../../support/programs.ts'

const check = (main: ProgramMain, plan: Parameters<typeof runPartitioned>[1] = {}) =>
  checkTrafficAfterHeal(runPartitioned(main, plan), { afterMs: 5000, maxFraction: 0.05 })

/** n1 sends one large message at 3 s and a small ping every second. */
const createSpikeProgram = (characters: number) => (node: Node) => {
  storeOnlyProgram(node)
  if (node.id !== 'n1') return
  node.after(3000, () => node.send('n2', { type: 'sync', text: 'x'.repeat(characters) }))
  node.every(1000, () => node.send('n2', { type: 'ping' }))
}

it.each([
  ['no traffic after the heal', createRetryingProgram(1000, 6), {}],
  ['traffic below 5% of the peak', createSpikeProgram(2000), {}],
  ['a run without partitions', createRetryingProgram(1000), { faults: [] }],
])('checkTrafficAfterHeal accepts %s', (_, main, plan) => {
  expect(check(main, plan)).toEqual({ kind: 'holds' })
})

describe('checkTrafficAfterHeal rejects', () => {
  it('traffic above 5% of the peak', () => {
    expect(check(createSpikeProgram(500)).kind).toBe('fails')
  })

  it('endless retries, and points to the largest message', () => {
    const failure = expectFailure(check(createRetryingProgram(1000)))
    expect(failure).toMatchObject({ reason: 'traffic-after-heal', at: 11_000 })
    expect(failure.steps.at(-1)).toMatchObject({ at: 11_000, link: { from: 'n1', to: 'n2' } })
  })
})
