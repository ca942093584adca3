import { describe, expect, it } from 'vitest'
import { checkTrafficIncrease } from '../../../../exercises/2-gossip-protocol/5-tuning/checks/configured-traffic.ts'
import { ignoresConfigure } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/ignores-configure.ts'
import { configure, createGossiper, type GossiperOverrides } from '../../../support/gossiper.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const operations = [
  configure(10, 'n1', 1, 500),
  configure(11, 'n2', 1, 500),
  ...Array.from({ length: 80 }, (_, index) => broadcast(100 + 100 * index, 'n1', index, `c${index + 100}`)),
  configure(4000, 'n1', 1, 100),
  configure(4001, 'n2', 1, 100),
]
const runWith = (overrides: GossiperOverrides, requests = operations) =>
  simulateProgram(createGossiper(overrides), { operations: requests, until: 9000 })

describe('checkTrafficIncrease', () => {
  it('passes when traffic grows by the required factor', () => {
    const run = runWith({})
    expect(checkTrafficIncrease(run, 1.5)).toEqual({ kind: 'holds' })
    expect(checkTrafficIncrease(run, 6).kind).toBe('fails')
    expect([...ignoresConfigure.evidence(run)]).toEqual([])
  })

  it('fails and detects ignores-configure when traffic stays the same', () => {
    const run = runWith({ ignoresInterval: true })
    expect(checkTrafficIncrease(run, 1.5)).toMatchObject({
      reason: 'traffic-increase-too-small',
      expected: expect.closeTo(14.48),
      actual: 10,
    })
    expect([...ignoresConfigure.evidence(run)]).not.toEqual([])
  })

  it('passes when the two phases have different loads', () => {
    const uneven = operations.filter(({ at }) => at > 3990 || at < 50 || at % 200 === 0)
    expect(checkTrafficIncrease(runWith({ ignoresInterval: true }, uneven), 1.5)).toEqual({ kind: 'holds' })
  })

  it('passes when there is only one configuration', () => {
    const firstPhase = operations.filter(({ at }) => at < 3000)
    expect(checkTrafficIncrease(runWith({}, firstPhase), 9)).toEqual({ kind: 'holds' })
  })
})
