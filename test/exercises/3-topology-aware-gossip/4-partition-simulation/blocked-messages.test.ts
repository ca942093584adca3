import { describe, expect, it } from 'vitest'
import {
  blocksInbound,
  blocksOutbound,
} from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  broadcast,
  bugs,
  createProgram,
  heal,
  oneWayBlock,
  partition,
  simulate,
  twoGroups,
} from './fixtures.ts'

const acceptsAll = createProgram(bugs.acceptsAll)
const sendsToAll = createProgram(bugs.sendsToAll)

describe('the blocking checks pass', () => {
  it.each([
    ['one node blocks another', oneWayBlock],
    ['two groups block each other', twoGroups],
  ])('when the program filters both directions and %s', (_name, operations) => {
    const run = simulate(createProgram(), operations)
    expect(applyRule(blocksOutbound, run)).toEqual({ kind: 'holds' })
    expect(applyRule(blocksInbound, run)).toEqual({ kind: 'holds' })
  })

  it('when a message sent before the block arrives after it', () => {
    const run = simulate(createProgram(), [
      broadcast(1000, 'n1', 4711),
      partition(1000.5, 'n1', 'n2'),
      heal(3000, 'n1'),
    ])
    expect(run.replicas.learned(4711).get('n2')?.at).toBe(1010)
    expect(applyRule(blocksOutbound, run)).toEqual({ kind: 'holds' })
  })

  it('when a value rejected from a blocked peer also arrives from another peer', () => {
    const run = simulate(createProgram(), [partition(1000.5, 'n1', 'n2'), broadcast(1500, 'n2', 4711)])
    expect(run.replicas.learned(4711).has('n1')).toBe(true)
    expect(applyRule(blocksInbound, run)).toEqual({ kind: 'holds' })
  })
})

describe('the blocking checks fail', () => {
  it('when a node keeps sending to a blocked peer', () => {
    expect(expectFailure(applyRule(blocksOutbound, simulate(sendsToAll, oneWayBlock)))).toMatchObject({
      reason: 'sent-to-blocked-peer',
      steps: [{ at: 1000.2 }, { at: 1000.3, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it('when a node replies to a blocked peer', () => {
    const repliesToAll = (node: Node) => {
      createProgram({ accepts: () => true })(node)
      node.on('ping', () => ({ type: 'ping_ok' }))
      if (node.id === 'n2') node.after(1100, () => void node.rpc('n1', { type: 'ping' }).catch(() => {}))
    }
    expect(applyRule(blocksOutbound, simulate(repliesToAll, oneWayBlock))).toMatchObject({
      reason: 'replied-to-blocked-peer',
      steps: [{ node: 'n1' }, { at: 1110, link: { from: 'n2' } }, { link: { from: 'n1', to: 'n2' } }],
    })
  })

  it('when a node stores a value from a blocked peer', () => {
    expect(expectFailure(applyRule(blocksInbound, simulate(acceptsAll, oneWayBlock)))).toMatchObject({
      reason: 'accepted-blocked-message',
      at: 1510,
      value: 1002,
    })
  })

  it('when a node buffers a blocked message until the heal', () => {
    const operations = [partition(1000, 'n1', 'n2', 'n3'), broadcast(1500, 'n2', 4711), heal(3000.5, 'n1')]
    const finding = applyRule(blocksInbound, simulate(createProgram(bugs.buffersUntilHeal), operations))
    expect(finding).toMatchObject({ reason: 'buffered-blocked-message', at: 3000.5, value: 4711 })
  })
})
