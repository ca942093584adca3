import { describe, expect, it } from 'vitest'
import { checkAckedValuesAfterHeal } from '../../../../lib/rules/checks/values/convergence-after-heal.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { blockingProgram, createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { sendOnceProgram, storeOnlyProgram } from '../../../support/programs.ts'
import { broadcast, workload } from '../../../support/run.ts'

const check = (main: ProgramMain, plan: Parameters<typeof runPartitioned>[1] = {}, withinMs = 5000) =>
  checkAckedValuesAfterHeal(runPartitioned(main, plan), workload, withinMs)

describe('checkAckedValuesAfterHeal passes', () => {
  it.each([
    ['dropped messages are retried', createRetryingProgram(1000), {}],
    ['the missing value was never acknowledged', blockingProgram, { until: 5000 }],
    ['the run ends before the deadline', storeOnlyProgram, { until: 10_000 }],
  ])('when %s', (_, main, plan) => {
    expect(check(main, plan)).toEqual({ kind: 'holds' })
  })

  it('when the value arrives exactly at the deadline', () => {
    // The retry is sent at 6.5 s and arrives at 6.51 s, 510 ms after the heal.
    expect(check(createRetryingProgram(4500), {}, 510)).toEqual({ kind: 'holds' })
    expect(check(createRetryingProgram(4500), {}, 509).kind).toBe('fails')
  })

  it('when a write after the heal spreads in time from its ack', () => {
    const operations = [broadcast(8000, 'n1', 1)]
    expect(check(createRetryingProgram(1000), { operations }, 10)).toEqual({ kind: 'holds' })
    expect(check(createRetryingProgram(1000), { operations }, 9).kind).toBe('fails')
  })
})

describe('checkAckedValuesAfterHeal fails', () => {
  const link = { from: 'n1', to: 'n2' }

  it('when a dropped message is never retried', () => {
    expect(check(sendOnceProgram)).toMatchObject({
      reason: 'value-missing',
      at: 11_000,
      value: 4711,
      steps: [{ node: 'n1' }, { kind: 'send', at: 2000, link }, { kind: 'missing', at: 6000, link }],
    })
  })

  it('with only the interval that it saw, when a slow retry is still due', () => {
    const { steps } = expectFailure(check(createRetryingProgram(60_000)))
    expect(steps.at(-1)?.text).toMatch(/n1 never resent 4711 to n2\.$/)
  })

  it('when the retry comes too late', () => {
    expect(check(createRetryingProgram(9500))).toMatchObject({
      reason: 'value-late',
      at: 11_000,
      steps: [
        { node: 'n1' },
        { kind: 'send', at: 2000, link },
        { kind: 'heal', at: 6000 },
        { kind: 'missing', node: 'n1', link },
        { kind: 'deliver', at: 11_510, link },
      ],
    })
  })

  it('with a missing value in preference to a late one', () => {
    const operations = [broadcast(2000, 'n1', 1, 'c1'), broadcast(3000, 'n2', 2, 'c2')]
    const main: ProgramMain = (node) =>
      node.id === 'n1' ? createRetryingProgram(9500)(node) : sendOnceProgram(node)
    expect(check(main, { operations })).toMatchObject({
      reason: 'value-missing',
      value: 2,
      nodes: ['n1'],
      message: expect.not.stringContaining('other value'),
    })
  })
})
