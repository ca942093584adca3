import { describe, expect, it } from 'vitest'
import { sendOnceProgram } from '../../support/programs.ts'
import { broadcast, eventsOfKind, simulateProgram } from '../../support/run.ts'

const run = simulateProgram(sendOnceProgram, {
  operations: [broadcast(100, 'n1', 42), broadcast(300, 'n1', '42')],
  faults: [{ kind: 'crash', node: 'n2', at: 200, restartAt: 250 }],
})
const history = run.replicas
const eventAt = (ms: number) => run.trace.events.findLast((event) => event.at <= ms) ?? { id: -1 }

describe('ReplicaHistory', () => {
  it('starts a span at the learn event', () => {
    const [learn] = eventsOfKind(run, 'learn').filter(({ node }) => node === 'n2')
    expect(learn).toMatchObject({ at: 110, value: 42 })
    expect(history.has('n2', 42, { id: (learn?.id ?? 0) - 1 })).toBe(false)
    expect(history.has('n2', 42, { id: learn?.id ?? 0 })).toBe(true)
  })

  it("ends a span at a crash and doesn't resume it on restart", () => {
    expect(history.has('n2', 42, eventAt(199))).toBe(true)
    expect(history.has('n2', 42, eventAt(260))).toBe(false)
    expect(history.spansOf('n2', 42)).toMatchObject([
      { startEvent: { at: 110 }, endEvent: { kind: 'crash', at: 200 } },
    ])
  })

  it('distinguishes numbers from strings', () => {
    expect(history.valuesAt('n2', eventAt(5000))).toEqual(['42'])
    expect(history.valuesAt('n1', eventAt(5000))).toEqual([42, '42'])
  })

  it('lists the live nodes that end without a value', () => {
    expect([42, '42', 7].map((value) => history.nodesMissing(value))).toEqual([['n2'], [], ['n1', 'n2']])
  })

  it('is empty for an unknown value or node', () => {
    expect(history.spansOf('n1', 7)).toEqual([])
    expect(history.valuesAt('n9', eventAt(5000))).toEqual([])
  })
})

describe('valuesIn', () => {
  it('finds nested values but not substrings', () => {
    expect([...history.valuesIn({ type: 'gossip', data: { from: ['n1'], list: [[42], 7] } })]).toEqual([42])
    expect([...history.valuesIn({ type: 'gossip', text: 'it is 42' })]).toEqual([])
  })

  it('ignores headers', () => {
    expect([...history.valuesIn({ type: '42', msg_id: 42 })]).toEqual([])
  })
})
