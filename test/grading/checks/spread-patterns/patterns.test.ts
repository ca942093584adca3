import { describe, expect, it } from 'vitest'
import { findStallPattern } from '../../../../lib/grading/checks/spread-patterns/find.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import { checkNoLostValues } from '../../../../lib/grading/checks/values/set-workload.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

/** Broadcasts each value to n1 at the given time, and returns the pattern on the link where one got lost. */
function findPattern(main: ProgramMain, times: { [value: string]: number }, plan: Partial<Plan> = {}) {
  const operations = Object.entries(times).map(([value, at]) =>
    broadcast(at, 'n1', Number(value), `c${value}`),
  )
  const run = simulateProgram(main, { operations, until: 2000, ...plan })
  const { value = '', steps } = expectFailure(checkNoLostValues(run, workload))
  const link = findCauseStep(steps)?.link
  if (link === undefined) throw new Error('expected the finding to blame a link')
  return findStallPattern({ run, value, ...link })
}

/** Every 100 ms, sends all peers the values that `pick` selects. */
function createGossiper(pick: (seen: Value[]) => Value[]): ProgramMain {
  return (node) => {
    const seen = installHandlers(node)
    node.every(100, () => {
      const messages = pick([...seen])
      if (messages.length > 0) for (const peer of node.peers) node.send(peer, { type: 'gossip', messages })
    })
  }
}

function installHandlers(node: Node): Set<Value> {
  const seen = installBroadcastHandlers(node)
  node.on('gossip', ({ messages }) => {
    for (const message of messages) seen.add(message)
    return { type: 'gossip_ok' }
  })
  return seen
}

const partitionUntil = (to: number): Partial<Plan> => ({
  faults: [{ kind: 'partition', name: 'split', from: 0, to, links: [{ from: ['n1'], to: ['n2'] }] }],
})

describe('findStallPattern', () => {
  it('matches a queue that is cleared when a reply arrives', () => {
    const main = (node: Node) => {
      const seen = installHandlers(node)
      const sent = new Set<Value>()
      node.filter(({ body }) => {
        if (body.in_reply_to !== undefined) for (const message of seen) sent.add(message)
        return true
      })
      node.every(100, () => {
        const messages = [...seen].filter((message) => !sent.has(message))
        if (node.id === 'n1' && messages.length > 0) void node.rpc('n2', { type: 'gossip', messages })
      })
    }
    expect(findPattern(main, { 1: 150, 2: 210 })).toEqual({
      kind: 'arrived-during-rpc',
      requestType: 'gossip',
      requestedAt: 200,
      repliedAt: 220,
    })
  })

  it('matches a cursor that skips entries appended during an RPC', () => {
    const main = (node: Node) => {
      const log: Value[] = []
      let [sent, busy] = [0, false]
      installHandlers(node)
      if (node.id !== 'n1') return
      const push = () => {
        if (busy || sent === log.length) return
        busy = true
        void node.rpc('n2', { type: 'gossip', messages: log.slice(sent) })
      }
      node.filter(({ body }) => {
        if (body.in_reply_to !== undefined) {
          busy = false
          sent = log.length
        }
        return true
      })
      node.on('broadcast', ({ message }) => {
        log.push(message)
        push()
        return { type: 'broadcast_ok' }
      })
      node.on('read', () => ({ type: 'read_ok', messages: log }))
    }
    expect(findPattern(main, { 1: 150, 2: 155 })).toEqual({
      kind: 'arrived-during-rpc',
      requestType: 'gossip',
      requestedAt: 150,
      repliedAt: 170,
    })
  })

  it('matches pulls whose replies omit the value', () => {
    const main = (node: Node) => {
      const seen = installHandlers(node)
      const newest = () => Math.max(0, ...([...seen] as number[]))
      node.on('pull', ({ after }) => ({
        type: 'pull_ok',
        values: [...seen].filter((value) => value > after),
      }))
      node.filter(({ body }) => {
        for (const value of body.type === 'pull_ok' ? body.values : []) seen.add(value)
        return true
      })
      if (node.id === 'n2') node.every(100, () => void node.rpc('n1', { type: 'pull', after: newest() }))
    }
    expect(findPattern(main, { 5: 110, 3: 350 }, { until: 1000 })).toMatchObject({
      kind: 'failed-pull',
      times: 6,
      requestBody: { after: 5 },
      replyBody: { values: [] },
    })
  })

  it("doesn't mistake an acknowledged push for a pull", () => {
    const main = (node: Node) => {
      const seen = installHandlers(node)
      node.on('gossip', ({ messages }) => {
        for (const message of messages) seen.add(message)
        return { type: 'gossip_ok', messages }
      })
      if (node.id === 'n2')
        for (const value of [7, 8])
          node.after(500 + value, () => void node.rpc('n1', { type: 'gossip', messages: [value] }))
    }
    expect(findPattern(main, { 3: 350 }, { until: 1000 })).toBeUndefined()
  })

  it('matches a sender that discarded the value', () => {
    const main = (node: Node) => {
      const seen = installHandlers(node)
      node.after(150, () => seen.clear())
      node.after(200, () => node.send('n2', { type: 'gossip', messages: [...seen] }))
    }
    expect(findPattern(main, { 1: 110 })).toEqual({ kind: 'dropped-value', at: 150 })
  })

  it.each([[[1, 2]], [[1]]])('matches batches that always carry %j', (values) => {
    const main = createGossiper((seen) => seen.slice(0, values.length))
    const times = { 1: 110, 2: values.includes(2) ? 120 : 340, 3: 350 }
    expect(findPattern(main, times)).toEqual({ kind: 'repeated-batch', at: 400, messages: 16, values })
  })

  it('matches a sliding window that evicted the value', () => {
    const main = createGossiper((seen) => seen.slice(-2))
    expect(findPattern(main, { 1: 110, 2: 120, 3: 250, 4: 950 }, partitionUntil(600))).toEqual({
      kind: 'sliding-window',
      at: 300,
      messages: 17,
      values: 2,
      knownCount: 3,
    })
  })

  it("doesn't mistake equal-sized deltas for a sliding window", () => {
    const sent = new Set<Value>()
    const main = createGossiper((seen) => {
      const delta = seen.filter((value) => !sent.has(value))
      for (const value of delta) sent.add(value)
      return delta
    })
    const times = { 1: 110, 2: 120, 3: 210, 4: 220, 5: 310, 6: 320, 7: 410, 8: 420 }
    expect(findPattern(main, times, partitionUntil(250))).toBeUndefined()
  })

  it('matches a value that is gossiped for only a few rounds', () => {
    const rounds = new Map<Value, number>()
    const main = createGossiper((seen) =>
      seen.filter((value) => {
        rounds.set(value, (rounds.get(value) ?? 0) + 1)
        return (rounds.get(value) ?? 0) <= 3
      }),
    )
    expect(findPattern(main, { 1: 110 }, partitionUntil(1000))).toEqual({
      kind: 'round-limit',
      times: [200, 300, 400],
    })
  })

  it("doesn't count a different message type as another round", () => {
    const main = (node: Node) => {
      const seen = installHandlers(node)
      node.on('broadcast', ({ message }) => {
        seen.add(message)
        node.send('n2', { type: 'gossip', messages: [message] })
        node.after(300, () => node.send('n2', { type: 'known', messages: [message] }))
        return { type: 'broadcast_ok' }
      })
      node.on('known', () => {})
    }
    expect(findPattern(main, { 1: 110 }, partitionUntil(1000))).toBeUndefined()
  })

  it("doesn't report a round limit while another round could follow", () => {
    const main = createGossiper((seen) => seen)
    expect(findPattern(main, { 1: 110 }, { ...partitionUntil(1000), until: 450 })).toBeUndefined()
  })

  const line = { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2', 'n4'], n4: ['n3'] }

  it('matches an expired TTL', () => {
    const main = (node: Node) => {
      const seen = installBroadcastHandlers(node)
      node.on('broadcast', ({ message, ttl = 3 }) => {
        if (!seen.has(message) && ttl > 1)
          for (const peer of line[node.id as 'n1'])
            node.send(peer, { type: 'broadcast', message, ttl: ttl - 1 })
        seen.add(message)
        return { type: 'broadcast_ok' }
      })
    }
    expect(findPattern(main, { 42: 110 }, { topology: line })).toEqual({
      kind: 'hop-limit',
      field: 'ttl',
      counts: [2, 1],
    })
  })

  it('matches a sender that had already stopped gossiping', () => {
    let rounds = 0
    const main = createGossiper((seen) => (seen.length > 0 && rounds++ < 5 ? seen : []))
    expect(findPattern(main, { 1: 110, 2: 950 })).toMatchObject({ kind: 'stopped-sending', at: 400 })
  })

  const gossipToFirstPeer = (node: Node) => {
    const seen = installHandlers(node)
    const [first = ''] = node.peers
    node.every(100, () => node.send(first, { type: 'gossip', messages: [...seen] }))
  }

  it('matches a peer that is never selected', () => {
    expect(findPattern(gossipToFirstPeer, { 1: 110 }, { nodes: ['n1', 'n2', 'n3'] })).toMatchObject({
      kind: 'skipped-peer',
      messages: 19,
      dests: ['n2'],
      position: 'last',
    })
  })

  it("doesn't report a skipped peer that random selection could explain", () => {
    expect(
      findPattern(gossipToFirstPeer, { 1: 110 }, { nodes: ['n1', 'n2', 'n3'], until: 350 }),
    ).toBeUndefined()
  })

  it("matches a value that didn't fit in the next batch", () => {
    const main = (node: Node) => {
      const seen = installHandlers(node)
      node.after(200, () => node.send('n2', { type: 'gossip', messages: [...seen].slice(0, 2) }))
    }
    expect(findPattern(main, { 1: 110, 2: 120, 3: 130 })).toEqual({
      kind: 'skipped-value',
      at: 200,
      type: 'gossip',
      values: 2,
    })
  })
})
