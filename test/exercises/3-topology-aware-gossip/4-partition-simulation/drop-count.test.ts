import { describe, expect, it } from 'vitest'
import { checkDropCount } from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks/drop-count.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  bugs,
  createProgram,
  oneWayBlock,
  type ProgramOverrides,
  sendUnlessBlocked,
  simulate,
  status,
} from './fixtures.ts'

const check = (overrides: ProgramOverrides, operations = oneWayBlock) =>
  checkDropCount(simulate(createProgram(overrides), operations, { nodes: ['n1', 'n2', 'n3', 'n4'] }))

describe('checkDropCount accepts', () => {
  it('counting each suppressed send and rejected message once', () => {
    expect(check({})).toEqual({ kind: 'holds' })
  })

  it('a program that never picks a blocked peer, and so counts no sends', () => {
    const skipsBlocked: ProgramOverrides = {
      send: (state, peer, body) => {
        if (!state.blocked.has(peer)) state.node.send(peer, body)
      },
    }
    expect(check(skipsBlocked)).toEqual({ kind: 'holds' })
  })
})

describe('checkDropCount rejects a counter that', () => {
  it.each([
    ['omits incoming messages', bugs.countsSendsOnly, { reason: 'incoming-drops-uncounted' }],
    ['decreases', bugs.resetsCount, { reason: 'drop-count-decreased' }],
    ['counts a send twice', bugs.countsSendsTwice, { reason: 'sends-overcounted', expected: 1, actual: 2 }],
  ])('%s', (_, bug, failure) => {
    expect(check(bug)).toMatchObject(failure)
  })

  it("doesn't start at 0", () => {
    const setup: ProgramOverrides['setup'] = (state) => {
      state.dropped = 3
    }
    expect(check({ setup })).toMatchObject({ reason: 'drops-while-unblocked', at: 1000.1, actual: 3 })
  })

  it('grows while no peer is blocked', () => {
    const send: ProgramOverrides['send'] = (state, peer, body) => {
      if (state.node.id === 'n1' && state.node.now() % 10_000 > 3500) state.dropped++
      sendUnlessBlocked(state, peer, body)
    }
    expect(check({ send })).toMatchObject({ reason: 'drops-while-unblocked', at: 4000.5 })
  })

  it('grows every millisecond', () => {
    const setup: ProgramOverrides['setup'] = (state) => {
      state.node.every(1, () => {
        if (state.blocked.size > 0) state.dropped++
      })
    }
    expect(check({ setup })).toMatchObject({ reason: 'implausible-drop-count' })
  })

  it("isn't a number", () => {
    const setup: ProgramOverrides['setup'] = ({ node }) => {
      const reply = { type: 'partition_status_ok', blocked: [], is_partitioned: false }
      node.on('partition_status', () => ({ ...reply, messages_dropped: 'none' }))
    }
    expect(check({ setup }, [status(1500, 'n1')])).toMatchObject({
      reason: 'invalid-drop-count',
      actual: 'none',
    })
  })
})

it('checkDropCount lists the blocked messages that it counted', () => {
  const { steps, expected } = expectFailure(check(bugs.countsSendsOnly))
  const arrivals = steps.filter(({ kind }) => kind === 'deliver').map(({ link }) => link)
  expect(arrivals).toEqual(Array.from({ length: Number(expected) }, () => ({ from: 'n2', to: 'n1' })))
})
