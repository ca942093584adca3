import { describe, expect, it } from 'vitest'
import {
  converges,
  findGroups,
} from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { expectFailure } from '../../../support/finding.ts'
import { createProgram, oneWayBlock, type ProgramOverrides, simulate, twoGroups } from './fixtures.ts'

const check = (overrides: ProgramOverrides, scope: 'group' | 'cluster') =>
  applyRule((run) => converges(run, scope), simulate(createProgram(overrides), twoGroups))

describe('findGroups', () => {
  it('finds the fully connected groups between consecutive commands', () => {
    const groups = findGroups(simulate(createProgram(), twoGroups)).map(({ nodes, from, to }) => [
      nodes.join(),
      from,
      to,
    ])
    expect(groups).toEqual([
      ['n1,n2,n3', 0, 1000.1],
      ['n2,n3', 1000.1, 6000.1],
      ['n1,n2,n3', 6000.1, 10_000],
    ])
  })

  it('finds no group when one node blocks another and both can reach a third', () => {
    const during = findGroups(simulate(createProgram(), oneWayBlock)).filter(
      ({ from }) => from > 1000 && from < 3000,
    )
    expect(during).toEqual([])
  })
})

describe('converges', () => {
  it('passes when gossip continues during and after the partition', () => {
    expect(check({}, 'group')).toEqual({ kind: 'holds' })
    expect(check({}, 'cluster')).toEqual({ kind: 'holds' })
  })

  it('fails when gossip stops during the partition', () => {
    const skipsGossip: ProgramOverrides['skipsGossip'] = ({ blocked }) => blocked.size > 0
    expect(expectFailure(check({ skipsGossip }, 'group'))).toMatchObject({
      at: 4500.1,
      reason: 'group-not-converged',
      value: 1002,
      actual: { missing: ['n3'] },
    })
    expect(check({ skipsGossip }, 'cluster')).toEqual({ kind: 'holds' })
  })

  it('fails when gossip stops after the heal', () => {
    const skipsGossip: ProgramOverrides['skipsGossip'] = ({ node }) => node.now() % 100_000 > 5900
    expect(check({ skipsGossip }, 'cluster')).toMatchObject({ reason: 'cluster-not-converged', at: 9000.1 })
  })

  it('fails when a value arrives late, and shows when it arrived', () => {
    const skipsGossip: ProgramOverrides['skipsGossip'] = ({ node }) => {
      const at = node.now() % 100_000
      return at > 5900 && at < 9500
    }
    expect(expectFailure(check({ skipsGossip }, 'cluster')).steps.at(-1)).toMatchObject({
      kind: 'learn',
      at: 9610,
    })
  })
})
