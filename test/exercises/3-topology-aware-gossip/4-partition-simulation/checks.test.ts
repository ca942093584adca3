import { describe, expect, it } from 'vitest'
import {
  blocksInbound,
  blocksOutbound,
  converges,
  findGroups,
  getBlocklist,
} from '../../../../exercises/3-topology-aware-gossip/4-partition-simulation/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  broadcast,
  bugs,
  createProgram,
  heal,
  oneWayBlock,
  type ProgramOverrides,
  partition,
  simulate,
  twoGroups,
} from './fixtures.ts'

const commands = [partition(1000, 'n1', 'n2', 'n3'), partition(2000, 'n1', 'n3'), heal(3000, 'n1')]

/** The first event at or after this time. */
const eventAt = ({ trace }: Run, at: number) =>
  trace.events.find((event) => event.at >= at)?.id ?? trace.events.length

function blockedAt(run: Run, at: number): { definitely: string[]; possibly: string[] } {
  const { definitely, possibly } = getBlocklist(run, 'n1', eventAt(run, at))
  return { definitely, possibly: [...new Set(possibly)] }
}

const createLateAcker = (delayMs: number) => (node: Node) => {
  createProgram()(node)
  node.on('partition', (_body, message) => {
    node.after(delayMs, () => node.reply(message, { type: 'partition_ok' }))
  })
}

describe('getBlocklist', () => {
  const run = simulate(createProgram(), commands)

  it('is empty before the first command', () => {
    expect(blockedAt(run, 999)).toEqual({ definitely: [], possibly: [] })
  })

  it('holds the latest list', () => {
    expect(blockedAt(run, 1001)).toEqual({ definitely: ['n2', 'n3'], possibly: ['n2', 'n3'] })
    expect(blockedAt(run, 2001)).toEqual({ definitely: ['n3'], possibly: ['n3'] })
    expect(blockedAt(run, 3001)).toEqual({ definitely: [], possibly: [] })
  })

  it('tracks each node separately', () => {
    expect(getBlocklist(run, 'n2', eventAt(run, 1001)).possibly).toEqual([])
  })

  it('allows either list until a command is acked', () => {
    const slow = simulate(createLateAcker(100), commands.slice(0, 2))
    expect(blockedAt(slow, 1050)).toEqual({ definitely: [], possibly: ['n2', 'n3'] })
    expect(blockedAt(slow, 1100.1)).toEqual({ definitely: ['n2', 'n3'], possibly: ['n2', 'n3'] })
    expect(blockedAt(slow, 2050)).toEqual({ definitely: ['n3'], possibly: ['n2', 'n3'] })
  })

  it('ignores a late ack for a superseded command', () => {
    const run = simulate(createLateAcker(300), [
      partition(1000, 'n1', 'n2', 'n3'),
      partition(1200, 'n1', 'n3'),
    ])
    expect(blockedAt(run, 1400)).toEqual({ definitely: [], possibly: ['n2', 'n3'] })
    expect(blockedAt(run, 1501)).toEqual({ definitely: ['n3'], possibly: ['n3'] })
  })
})

const acceptsAll = createProgram(bugs.acceptsAll)
const sendsToAll = createProgram(bugs.sendsToAll)

describe('the blocking checks pass', () => {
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
