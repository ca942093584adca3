import { describe, expect, it } from 'vitest'
import {
  forwardsOnce,
  sendsOnlyGossip,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import {
  buildMeshPlan,
  configure,
  createForwarder,
  type PeerSelector,
  peersExcept,
  selectFirst,
} from './forwarder.ts'

const check = (select: PeerSelector, size = 4, operations = [broadcast(100, 'n1', 42)]) =>
  applyRule(forwardsOnce, simulateProgram(createForwarder(select), buildMeshPlan(size, operations)))
const selectAll: PeerSelector = (node, src) => ({ peers: peersExcept(node, src) })

describe('forwardsOnce', () => {
  it('accepts forwarding once to `fanout` peers', () => {
    expect(check(selectFirst(2))).toEqual({ kind: 'holds' })
  })

  it.each([1, 2, 3])('caps the fanout at the number of eligible peers (%i nodes)', (size) => {
    expect(check(selectAll, size)).toEqual({ kind: 'holds' })
  })

  it('uses the fanout in effect when the value arrived', () => {
    const operations = [configure(50, 'n1', 3), broadcast(100, 'n1', 42), configure(500, 'n1', 1)]
    const select: PeerSelector = (node, src) => selectFirst(node.id === 'n1' ? 3 : 2)(node, src, 42)
    expect(check(select, 5, operations)).toEqual({ kind: 'holds' })
    expect(check(selectFirst(2), 5, operations)).toMatchObject({
      reason: 'too-few-targets',
      expected: 3,
      actual: 2,
    })
  })

  it('allows a delay of up to 50 ms', () => {
    const withDelay =
      (afterMs: number): PeerSelector =>
      (node, src) => ({ ...selectFirst(2)(node, src, 42), afterMs })
    expect(check(withDelay(50)).kind).toBe('holds')
    expect(check(withDelay(60))).toMatchObject({ reason: 'late-forward', at: 160 })
  })

  it.each<[string, PeerSelector, string, string, string?]>([
    ['too few peers', selectFirst(1), 'too-few-targets', 'n1'],
    ['no peers', selectFirst(0), 'too-few-targets', 'n1'],
    ['too many peers', selectFirst(3), 'too-many-targets', 'n1', 'n4'],
    ['the node itself', (node) => ({ peers: [node.id, 'n4'] }), 'sent-to-self', 'n1', 'n1'],
    ['the source', (node) => ({ peers: node.peers.slice(0, 2) }), 'echo-to-source', 'n2', 'n1'],
    ['the same peer twice', () => ({ peers: ['n4', 'n4'] }), 'duplicate-target', 'n1', 'n4'],
  ])('rejects forwarding to %s', (_, select, reason, from, to) => {
    const failure = expectFailure(check(select))
    const cause = findCauseStep(failure.steps)
    expect(failure).toMatchObject({ reason, value: 42 })
    expect(cause?.node).toBe(from)
    expect(cause?.link).toEqual(to && { from, to })
  })

  it('rejects forwarding duplicates, even in a run that was stopped early', () => {
    const plan = { ...buildMeshPlan(5, [broadcast(100, 'n1', 42)]), caps: { messages: 300 } }
    const run = simulateProgram(createForwarder(selectFirst(2), { forwardsDuplicates: true }), plan)
    expect(run.trace.end.kind).toBe('capped')
    expect(applyRule(forwardsOnce, run)).toMatchObject({ reason: 'duplicate-target' })
  })

  it('shows the duplicate delivery that triggered a second wave', () => {
    const delayed: PeerSelector = (node, src, value) => ({ ...selectFirst(2)(node, src, value), afterMs: 5 })
    const plan = { ...buildMeshPlan(4, [broadcast(100, 'n1', 42)]), until: 140 }
    const run = simulateProgram(createForwarder(delayed, { forwardsDuplicates: true }), plan)
    expect(expectFailure(applyRule(forwardsOnce, run)).steps).toMatchObject([
      { kind: 'deliver', at: 115, link: { from: 'n1', to: 'n2' } },
      { kind: 'deliver', at: 130, link: { from: 'n3', to: 'n2' } },
      { kind: 'send', at: 135, link: { from: 'n2', to: 'n1' } },
    ])
  })

  it('rejects gossiping a value that the node never received', () => {
    const program = (node: Node) => {
      installBroadcastHandlers(node)
      node.after(200, () => node.send('n2', { type: 'gossip', message: 7 }))
    }
    expect(applyRule(forwardsOnce, simulateProgram(program, buildMeshPlan(2, [])))).toMatchObject({
      reason: 'phantom-gossip',
      value: 7,
      at: 200,
    })
  })
})

describe('sendsOnlyGossip', () => {
  const plan = buildMeshPlan(2, [broadcast(100, 'n1', 42)])
  const runWith = (body: { type: string; message?: unknown }) =>
    simulateProgram((node) => void installBroadcastHandlers(node, () => node.send('n2', body)), plan)

  it('accepts gossip', () => {
    expect(applyRule(sendsOnlyGossip, runWith({ type: 'gossip', message: 42 }))).toEqual({ kind: 'holds' })
  })

  it.each([
    ['unexpected-message-type', { type: 'other', message: 42 }],
    ['malformed-gossip', { type: 'gossip', message: [42] }],
  ])('reports %s', (reason, body) => {
    expect(applyRule(sendsOnlyGossip, runWith(body))).toMatchObject({ reason, actual: body, at: 100 })
  })

  it('accepts replies of any type', () => {
    const program = (node: Node) => {
      installBroadcastHandlers(node, () => void node.rpc('n2', { type: 'gossip', message: 42 }))
      node.on('gossip', () => ({ type: 'ack' }))
    }
    expect(applyRule(sendsOnlyGossip, simulateProgram(program, plan))).toEqual({ kind: 'holds' })
  })
})
