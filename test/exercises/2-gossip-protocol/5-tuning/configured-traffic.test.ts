import { describe, expect, it } from 'vitest'
import { knobTurns } from '../../../../exercises/2-gossip-protocol/5-tuning/checks/configured-traffic.ts'
import { ignoresConfigure } from '../../../../exercises/2-gossip-protocol/5-tuning/mistakes/ignores-configure.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { configure, createGossiper } from '../../../support/gossiper.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'

const plan: Partial<Plan> = {
  operations: [
    configure(10, 'n1', 1, 500),
    configure(11, 'n2', 1, 500),
    ...Array.from({ length: 80 }, (_, index) => broadcast(100 + 100 * index, 'n1', index, `c${index + 100}`)),
    configure(4000, 'n1', 1, 100),
    configure(4001, 'n2', 1, 100),
  ],
  until: 9000,
}

describe('the knob', () => {
  it('turns where traffic grows', () => {
    const ran = simulateProgram(createGossiper(), plan)
    expect(knobTurns(ran, 1.5)).toEqual({ kind: 'holds' })
    expect(knobTurns(ran, 6).kind).toBe('fails')
    expect(ignoresConfigure.evidence(ran)).toBeUndefined()
  })

  it('does not where it stays the same, and that is seen', () => {
    const ran = simulateProgram(createGossiper({ ignoresInterval: true }), plan)
    expect(expectFailure(knobTurns(ran, 1.5)).message).toMatch(
      /^Under the same load all nodes together sent 9\.66 messages a second with fanout and interval \(1, 500 ms\), and 10 from 1 s after they were told \(1, 100 ms\)\. At least 1\.5 times as many should go: 14\.48\.$/,
    )
    expect(ignoresConfigure.evidence(ran)).toMatch(
      /^With \(1, 500 ms\) the nodes sent 9\.66 messages a second/,
    )
  })

  it('is not judged under another load', () => {
    const uneven = (plan.operations ?? []).filter(({ at }) => at > 3990 || at < 50 || at % 200 === 0)
    expect(
      knobTurns(
        simulateProgram(createGossiper({ ignoresInterval: true }), { ...plan, operations: uneven }),
        1.5,
      ),
    ).toEqual({
      kind: 'holds',
    })
  })

  it('is not judged without a second setting', () => {
    const once = (plan.operations ?? []).filter(({ at }) => at < 3000)
    expect(knobTurns(simulateProgram(createGossiper(), { ...plan, operations: once }), 9)).toEqual({
      kind: 'holds',
    })
  })
})
