import { describe, expect, it } from 'vitest'
import type { RaceConfig } from '../../../lib/demos/lww/config.ts'
import { buildRaceSteps } from '../../../lib/demos/lww/steps.ts'
import { describeRaceStep } from '../../../lib/ui/screens/lww/text/steps.ts'
import {
  describeWriteOutcomes,
  renderRaceSummary,
  renderWriteOutcomeTable,
} from '../../../lib/ui/screens/lww/text/summary.ts'
import { runRaceInProcess } from '../../support/race.ts'
import { plainStyle } from '../style.ts'

function describeSteps(changes: Partial<RaceConfig> = {}) {
  const demo = runRaceInProcess(changes)
  return buildRaceSteps(demo).map((step) => describeRaceStep(step, demo))
}

describe('describeRaceStep', () => {
  it('labels each step', () => {
    expect(describeSteps().map(({ event }) => event)).toEqual([
      'c1 and c2 will write "cart"',
      'the network splits',
      'c2 writes jam at n2: ok',
      'c1 writes eggs at n1: ok',
      'c2 writes bread at n2: ok',
      'c1 writes milk at n1: ok',
      'the partition heals',
      'n1 receives bread',
      'n2 receives milk',
      'clients read at both replicas',
      'c2 merges them at n2',
      'n1 receives bread+milk',
      'the outcome of each write',
    ])
  })

  it('explains that clock skew drops the later write', () => {
    expect(describeSteps()[7]?.lww).toBe(
      "n1 drops milk: bread is stamped 2.700 s, later than milk's 2.464 s. Yet milk was written 264 ms after bread: n2's clock is 500 ms ahead. c1 got an ack and is never notified.",
    )
  })

  it('reports a lost write even without clock skew', () => {
    const [first, second] = describeSteps({ skewMs: 0 }).slice(7, 9)
    expect(first?.lww).toBe(
      "n1 keeps milk, and not bread: milk is stamped 2.464 s, later than bread's 2.200 s.",
    )
    expect(second?.lww).toBe(
      "n2 drops bread: milk is stamped 2.464 s, later than bread's 2.200 s. c2 got an ack and is never notified.",
    )
  })

  it('explains the tie-breaker', () => {
    expect(describeSteps({ skewMs: 264 })[7]?.lww).toBe(
      "n1 drops milk: both are stamped 2.464 s, and the larger node ID wins the tie. Yet milk was written 264 ms after bread: n2's clock is 264 ms ahead. c1 got an ack and is never notified.",
    )
  })

  it('reports no change if the losing write is already gone', () => {
    expect(describeSteps()[8]?.lww).toBe('Nothing changes at n2: no replica holds milk any more.')
  })

  it('explains when vectors keep siblings and when they drop versions', () => {
    const steps = describeSteps()
    expect(steps[2]?.vv).toBe(
      'No clock is used. jam gets the vector {c2:1}: it includes only this write by c2.',
    )
    expect(steps[5]?.vv).toBe(
      'c1 had read eggs, so milk gets {c1:2}, which dominates {c1:1}: eggs can be dropped.',
    )
    expect(steps[7]?.vv).toBe(
      "n1 keeps bread {c2:2} and milk {c1:2} as siblings: neither vector dominates, because neither client had read the other's write.",
    )
    expect(steps[10]?.vv).toBe(
      'c2 had read bread and milk, so bread+milk gets {c1:2, c2:3}, which dominates {c2:2} and {c1:2}: bread and milk can be dropped.',
    )
  })

  it('describes both stores at every step, for any configuration', () => {
    for (const config of [
      { clients: 1 },
      { clients: 4, replicas: 3 },
      { clients: 2, replicas: 3, writes: 1 },
    ]) {
      for (const { event, lww, vv } of describeSteps(config).slice(0, -1))
        expect([event, lww, vv].filter((text) => text === '' || /undefined|NaN/.test(text))).toEqual([])
    }
  })
})

describe('race summary', () => {
  const demo = runRaceInProcess()
  const style = plainStyle(80)

  it('names the lost write and the winner, and notes that the loss was silent', () => {
    const text = renderRaceSummary(demo, style).join(' ')
    expect(text).toContain('of 4 acknowledged writes, one was lost: milk.')
    expect(text).toContain('although it was written 264 ms after bread')
    expect(text).toContain('the loss was silent')
  })

  it('names the siblings and the write that resolves them', () => {
    const text = renderRaceSummary(demo, style).join(' ')
    expect(text).toContain('of the same 4 writes, none was lost.')
    expect(text).toMatch(/bread \{c2:2\} and milk \{c1:2\} are concurrent/)
    expect(text).toMatch(/c2, having read them, wrote bread\+milk \{c1:2, c2:3\}/)
  })

  it('lists the outcome of every write, as a table and as sentences', () => {
    expect(renderWriteOutcomeTable(demo, style).join('\n')).toMatch(
      /^ +milk +c1 at n1 +2\.464 s +2\.464 s +LOST +sibling of bread$/m,
    )
    expect(describeWriteOutcomes(demo)).toContain(
      'milk, by c1 at n1: last writer wins: LOST; version vectors: sibling of bread.',
    )
  })
})
