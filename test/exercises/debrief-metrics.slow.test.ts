// Each expected number is worked out from the debrief's caption, for a program that is simple enough to count by hand.

import { expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { Body, Value } from '../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { measureDebrief } from '../support/debrief.ts'
import type { ProgramMain } from '../support/in-process-program.ts'
import { installBroadcastHandlers } from '../support/programs.ts'
import { broadcast } from '../support/run.ts'

/** Every message between nodes takes 10 ms. */
async function measure(task: string, main: ProgramMain, overrides: Partial<Plan> = {}) {
  const grader = await loadGrader(findPackageRoot(), resolveTask(task, { cwd: process.cwd() }))
  const latency = { kind: 'constant', ms: 10 } as const
  const { table, summary, method, limitation, whyPassStands } = await measureDebrief(grader, main, main, {
    latency,
    ...overrides,
  })
  return { rows: table.rows, whyPassStands, text: `${summary} ${method} ${limitation}` }
}

/** For a count that depends on when each round happens. */
const lockstep = { startSpreadMs: 0 }

const sendTo = (node: Node, peers: readonly string[], body: Body) => {
  for (const peer of peers) node.send(peer, body)
}
const accept = (node: Node, type: string) => node.on(type, () => ({ type: `${type}_ok` }))
const add = (at: number, node: string, fields: object) => ({
  at,
  node,
  client: `c${at}`,
  body: { type: 'add', ...fields },
})
const tickBytes = '{"src":"n1","dest":"n2","body":{"type":"tick"}}'.length

/** Sends a client's value straight to the selected nodes, once. */
const createDirect =
  (select = (node: Node): readonly string[] => node.peers) =>
  (node: Node) => {
    accept(node, 'configure')
    installBroadcastHandlers(node, (message, src) => {
      if (src.startsWith('c')) sendTo(node, select(node), { type: 'broadcast', message })
    })
  }

/** Sends its whole set to every peer on a timer. */
const createPusher = (everyMs: number) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.every(everyMs, () => sendTo(node, node.peers, { type: 'push', values: [...seen] }))
  node.on('push', ({ values }) => {
    for (const value of values) seen.add(value)
  })
}

/** Twice a second, sends every peer a tick, which the peer answers with a tock. Never shares a value. */
function ticker(node: Node) {
  const seen = installBroadcastHandlers(node)
  node.every(500, () => sendTo(node, node.peers, { type: 'tick' }))
  node.on('tick', (_, { src }) => node.send(src, { type: 'tock' }))
  node.on('tock', () => {})
  return seen
}

/** Forwards over a star around n2. */
function star(node: Node, onBroadcast = (_: Value) => {}) {
  const neighbors = node.id === 'n2' ? node.peers : ['n2']
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  const seen = installBroadcastHandlers(node, (message, src) => {
    sendTo(
      node,
      neighbors.filter((peer) => peer !== src),
      { type: 'broadcast', message },
    )
    if (src.startsWith('c')) onBroadcast(message)
  })
  node.on('direct', ({ message }) => void seen.add(message))
}

it('1.2: without the center of a star, only the origin has the value', async () => {
  expect((await measure('1.2', star)).rows[1]).toEqual(['your tree', 24, 20, 23])
})

it('1.3: lost messages count, and the origin counts as reached', async () => {
  const { rows, whyPassStands } = await measure('1.3', createDirect(), {
    loss: 0,
    deliveryDelays: { 'n1>n2#1': [] },
  })
  expect(rows[1]?.slice(2)).toEqual([expect.closeTo(24 / 25, 9), 'incomplete', 24, 0])
  expect(whyPassStands).toBeDefined()
})

it('1.3: messages after the last arrival count separately', async () => {
  const { rows, text, whyPassStands } = await measure('1.3', createPusher(2500), { ...lockstep, loss: 0 })
  // The write is at 1 s. All 600 links carry a message at 2.5 s and at 5 s.
  expect(rows[1]?.slice(2)).toEqual([1, 1510, 600, 600])
  expect(text).toContain('took 1.51 s')
  expect(whyPassStands).toBeUndefined()
})

it("1.3: each seed's write falls at another point of the round", async () => {
  const { rows, text } = await measure('1.3', createPusher(1000), { nodes: ['n1', 'n2'], loss: 0 })
  // The wait is uniform over a second, so the mean of 10 has a standard error of 91 ms.
  expect(Math.abs(Number(rows[1]?.[3]) - 510)).toBeLessThan(3 * 91)
  expect(text).toMatch(/took [\d.]+ ms to /)
})

it.each(['1.1', '1.2', '1.4', '2.1', '4.5'])("%s: a value's cost leaves out startup", async (task) => {
  function quiet(node: Node) {
    createDirect()(node)
    for (const type of ['bench_write', 'bench_read']) accept(node, type)
  }
  const { rows } = await measure(task, (node) => {
    quiet(node)
    node.on('hello', () => {})
    sendTo(node, node.peers, { type: 'hello' })
  })
  expect(rows).toEqual((await measure(task, quiet)).rows)
})

it('1.4: latency includes the time that the origin holds a value', async () => {
  const { rows, text } = await measure('1.4', (node) => {
    let delayMs = 0
    node.on('configure', ({ max_delay_ms }) => {
      delayMs = Number(max_delay_ms)
      return { type: 'configure_ok' }
    })
    installBroadcastHandlers(node, (message, src) => {
      if (src.startsWith('c'))
        node.after(delayMs, () => sendTo(node, node.peers, { type: 'broadcast', message }))
    })
  })
  expect(rows).toEqual([10, 50, 250].map((ms) => [ms, 4, ms + 10]))
  expect(text).toContain('(260 ms across runs)')
})

it('1.5: the idle rate holds for a slow timer', async () => {
  const { rows, text } = await measure('1.5', createPusher(3000), lockstep)
  // The faults end at 11,167, 11,500 and 11,833 ms, and the fourth round arrives at 12,010. 12 of 20 links are blocked.
  expect(rows[0]?.slice(2)).toEqual([510, 3 * 12, expect.closeTo(20 / 3, 9), 510])
  expect(text).toContain('177 ms to 843 ms')
})

it('1.5: neither fault affects the healthy latency', async () => {
  expect((await measure('1.5', createDirect())).rows[0]?.[1]).toBeCloseTo(10)
})

it('1.5: a program that never converges has costs, but no times', async () => {
  expect((await measure('1.5', ticker)).rows[0]?.slice(1)).toEqual([null, null, 240, 80, null])
})

it('2.1: half of the values reach all 25 nodes, and the others stay on one', async () => {
  let count = 0
  const { rows, text } = await measure(
    '2.1',
    createDirect((node) => (count++ % 2 ? node.peers : [])),
  )
  const [, forwards, coverage, , pAll] = rows[0] ?? []
  expect([forwards, coverage, pAll]).toEqual([12, '52.00%', '50.00%'])
  expect(text).toMatch(/52% of your nodes.* 50 of 100 values/)
})

it('2.2: batches are pooled', async () => {
  let count = 0
  const { rows, text } = await measure('2.2', (node) =>
    node.on('simulate_gossip', ({ fanout }) => ({
      type: 'simulate_gossip_ok',
      delivery_rate: fanout >= 4 ? 1 : count++ % 2 ? 0.25 : 0.75,
      avg_rounds_to_all: 5,
    })),
  )
  // P(one) is 1 − (21/24)⁵, and the interval is 50 ± 50 · 1.96 / √(2000 + 1.96²).
  expect(rows[1]?.slice(0, 3)).toEqual([3, '48.71%', '50.00% (47.81–52.19)'])
  expect(text).toContain('target with K = 4')
})

it('2.3: idle traffic includes answers', async () => {
  const { rows } = await measure('2.3', ticker, { nodes: ['n1', 'n2', 'n3'], operations: [] })
  expect(rows[0]?.[1]).toBe(2 * 2 * 2 * tickBytes)
})

it('2.3: convergence counts from the last write', async () => {
  const operations = [broadcast(100, 'n1', 1), broadcast(700, 'n2', 2)]
  const { text } = await measure('2.3', createPusher(1000), { ...lockstep, operations, loss: 0 })
  expect(text).toContain('converged 310 ms after')
})

it('2.4: an exchange is a tick and its tock, and a repair includes the next 500 ms', async () => {
  function repairsOnce(node: Node) {
    const seen = ticker(node)
    seen.add(1)
    node.after(1200, () => node.id === 'n1' && node.send('n2', { type: 'give' }))
    node.on('give', () => void seen.add(2))
  }
  const { rows, text } = await measure('2.4', repairsOnce, {
    ...lockstep,
    operations: [broadcast(100, 'n1', 2)],
    faults: [{ kind: 'partition', name: 'split', from: 0, to: 1100, links: [{ from: ['n1'], to: ['n2'] }] }],
  })
  expect(rows[0]).toEqual([10, 2 * tickBytes, 2 * tickBytes])
  expect(text).toContain('your nodes starts about 4 exchanges/s')
  // One message gives the value, and both nodes start an exchange at 1.5 s.
  expect(text).toContain(`1 of 2 values took ${5 * tickBytes} B`)
  expect(text).toContain(
    `would take ${'{"src":"n1","dest":"n2","body":{"type":"sync","messages":[1,2]}}'.length} B`,
  )
})

it('2.5: costs are per request, and defaults that miss the budget are explained', async () => {
  const { rows, text, whyPassStands } = await measure(
    '2.5',
    createDirect((node) => node.nodeIds),
    {
      nodes: ['n1', 'n2', 'n3'],
      operations: [1, 2, 3].map((value) => broadcast(100 * value, 'n1', value)),
      faults: [],
      deliveryDelays: { 'n1>n2#1': [], 'n1>n2#2': [70] },
    },
  )
  const bytes = '{"src":"n1","dest":"n2","body":{"type":"broadcast","message":1}}'.length
  expect(rows[0]?.slice(2)).toEqual([3, 70, '> 2 s', 3 * bytes])
  expect(text).toContain('cost 3 messages')
  expect(whyPassStands).toBeDefined()
})

it("2.5: a node isn't its own peer", async () => {
  const { text } = await measure(
    '2.5',
    createDirect((node) => node.nodeIds),
    { nodes: ['n1', 'n2', 'n3'], operations: [broadcast(100, 'n1', 1)], faults: [] },
  )
  expect(text).toContain('2 of the 2 others')
})

it('2.5: a slow value gets the full 2 s at every setting', async () => {
  const { rows } = await measure('2.5', createDirect(), {
    nodes: ['n1', 'n2'],
    operations: [broadcast(2090, 'n1', 1)],
    faults: [],
    deliveryDelays: { 'n1>n2#1': [1900] },
  })
  expect(rows.map((row) => row[4])).toEqual(Array(7).fill(1900))
})

it('3.1: a star depends on its center', async () => {
  const { rows, text } = await measure('3.1', star)
  expect(rows[1]).toEqual(['yours', 99, 2, 98])
  expect(text).toMatch(/99 copies.*cuts 98 live nodes off/)
})

it('3.2: a fallback to every peer is needless for those that the tree reached', async () => {
  const { rows, text } = await measure('3.2', (node) =>
    star(node, (message) => node.after(300, () => sendTo(node, node.peers, { type: 'direct', message }))),
  )
  expect(rows).toEqual([
    ['none', 20, 9, 9],
    ['a leaf', 20, 9, 8],
    // The value that is in flight may pass the center before it crashes.
    ['an inner node', 310, 9, 8],
  ])
  expect(text).toContain('5 of 10 nodes')
})

it("3.2: every ack between two nodes counts, but a node's ack to itself doesn't", async () => {
  const { text } = await measure('3.2', (node) => {
    node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: node.peers }))
    node.on('broadcast_ack', () => {})
    installBroadcastHandlers(node, (message, src) => {
      if (src.startsWith('c')) sendTo(node, node.peers, { type: 'broadcast', message })
      else sendTo(node, [src, src, node.id], { type: 'broadcast_ack', message })
    })
  })
  expect(text).toContain('9 copies and 18 acks. One node got acks from all 9 peers')
})

it('3.3: only the first copy of a value is a delivery', async () => {
  const { rows } = await measure('3.3', (node) => {
    const seen = installBroadcastHandlers(node, (message) => {
      sendTo(node, node.peers, { type: 'tree_broadcast', message })
      node.after(3000, () => sendTo(node, node.peers, { type: 'gossip', message }))
    })
    for (const type of ['tree_broadcast', 'gossip']) node.on(type, ({ message }) => void seen.add(message))
  })
  expect(rows[0]).toEqual(['no faults', 1, 0, 10])
  expect(rows[2]).toEqual(['two crashes', 1, 0, 10])
  expect(rows[3]).toEqual(['2 s partition', 1 - 4 / 7, 4 / 7, 3010])
})

it('3.4: the sides merge in the first round after healing', async () => {
  function blocker(node: Node) {
    let blocked: string[] = []
    for (const type of ['partition', 'heal'])
      node.on(type, (body) => {
        blocked = body.blocked ?? []
        return { type: `${type}_ok` }
      })
    node.filter(({ src }) => !blocked.includes(src))
    createPusher(1000)(node)
  }
  const { text } = await measure('3.4', blocker, lockstep)
  // Six links lose the rounds of 4 s to 8 s. The heals are at 8,037 to 8,883 ms.
  expect(text).toMatch(/127 ms to 973 ms.*30 messages/)
})

/** Sends every peer a log of its clients' requests, which grows by two bytes with each. */
const createLogger = (everyMs: number) => (node: Node) => {
  let log = ''
  for (const type of ['add', 'remove'])
    node.on(type, () => {
      log += 'op'
      return { type: `${type}_ok` }
    })
  node.on('read', () => ({ type: 'read_ok', elements: [] }))
  node.on('tick', () => {})
  node.every(everyMs, () => sendTo(node, node.peers, { type: 'tick', log }))
}
const getLogBytes = (requests: number) => tickBytes + ',"log":""'.length + 2 * requests

it('4.1: losses, duplicates and orders', async () => {
  function sendsTwice(node: Node) {
    const elements = new Set<Value>()
    node.on('add', ({ element }, { src }) => {
      elements.add(element)
      if (src.startsWith('c')) sendTo(node, [...node.peers, ...node.peers], { type: 'add', element })
      return { type: 'add_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
  }
  const { text } = await measure('4.1', sendsTwice, {
    operations: [add(100, 'n1', { element: 1 }), add(500, 'n1', { element: 2 })],
    loss: 0,
    duplicate: 0,
    deliveryDelays: { 'n1>n2#1': [], 'n1>n2#2': [900], 'n1>n3#1': [10, 20], 'n1>n4#1': [], 'n1>n5#1': [] },
  })
  expect(text).toMatch(/same 2 elements.*lost 3 messages and duplicated 1\..* 2 different orders/)
})

it('4.2: the largest message can come at any time before the deadline', async () => {
  const { rows } = await measure('4.2', createLogger(4000))
  expect(rows).toEqual([1, 10, 100].map((count) => [count, getLogBytes(2 * count), 0]))
})

it('5.1: the summary covers all three cluster sizes', async () => {
  const { rows, text } = await measure(
    '5.1',
    (node) => {
      // Each node watches the previous one in a ring.
      const { nodeIds: ids } = node
      const timeoutMs = ids.length === 15 ? 3000 : 2000
      let suspect: string | undefined
      let timer: ReturnType<Node['after']> | undefined
      const beat = () => {
        node.send(ids[(ids.indexOf(node.id) + 1) % ids.length] as string, { type: 'tick' })
        node.after(1000 - (node.now() % 1000), beat)
      }
      beat()
      node.on('tick', (_, { src }) => {
        suspect = undefined
        timer?.cancel()
        timer = node.after(timeoutMs, () => {
          suspect = src
        })
      })
      node.on('members', () => ({
        type: 'members_ok',
        members: ids.map((id) => ({ node: id, state: id === suspect ? 'suspect' : 'alive', incarnation: 0 })),
      }))
    },
    lockstep,
  )
  // The crashes come 55 to 944 ms after a heartbeat, with a median of 500.
  expect(rows).toEqual([
    [5, 1, 4, 1510],
    [15, 1, 14, 2510],
    [30, 1, 29, 1510],
  ])
  expect(text).toMatch(/1\.07 s to 2\.96 s.* 1 of 11 peers/)
})

it('5.2: a φ that rises by 1 every 500 ms is a timeout', async () => {
  function fixedRate(node: Node) {
    const heardAt = new Map<string, number>()
    node.every(1000, () =>
      sendTo(node, node.peers, { type: 'heartbeats', table: { [node.id]: [1, node.now()] } }),
    )
    node.on('heartbeats', (_, { src }) => void heardAt.set(src, node.now()))
    node.on('suspicion', () => ({
      type: 'suspicion_ok',
      phi: Object.fromEntries([...heardAt].map(([peer, at]) => [peer, (node.now() - at) / 500])),
      suspects: [],
    }))
  }
  const { rows } = await measure('5.2', fixedRate, { ...lockstep, loss: 0 })
  // On average, the last heartbeat arrives 490 ms before the crash. Polls alternate between 240 and 740 ms of silence.
  const near = (ms: number) => expect.closeTo(ms, -0.5)
  expect(rows[1]?.slice(2)).toEqual([near(1500 - 490), 0, near(1500), 0])
  // Two of the five crashes are already suspected.
  expect(rows[0]?.slice(2)).toEqual([near((410 + 210 + 10) / 5), 0.5, near(500), 0.5])
})

it('5.3: the largest messages, early and late', async () => {
  const { text } = await measure('5.3', createLogger(1000), lockstep)
  // n1 adds two of the five elements, and removes and re-adds each 13 times by 7 s, and 48 times in all.
  expect(text).toContain(`${5 * 48} removals`)
  expect(text).toContain(`${getLogBytes(2 + 4 * 13)} B in the first 8 s, and ${getLogBytes(2 + 4 * 48)} B`)
})

it('5.4: a node sells 10 seats at once and 5 after a wait', async () => {
  const { rows } = await measure('5.4', (node) => {
    let buyers = 0
    accept(node, 'open')
    node.on('left', () => ({ type: 'left_ok', left: 0 }))
    node.on('buy', (_, message) => {
      if (++buyers > 15) throw node.error(22)
      const sell = () => node.reply(message, { type: 'buy_ok' })
      if (buyers > 10) node.after(20, sell)
      else sell()
    })
  })
  expect(rows.slice(0, 2).map((row) => row.slice(1))).toEqual([
    [50, 0, 0],
    [10, 5, 35],
  ])
})

it('5.5: each side sees only its own adds until the heal', async () => {
  function counter(node: Node) {
    const totals = new Map([[node.id, 0]])
    node.on('add', ({ delta }) => {
      totals.set(node.id, Number(totals.get(node.id)) + Number(delta))
      return { type: 'add_ok' }
    })
    node.every(1000, () => sendTo(node, node.peers, { type: 'total', total: totals.get(node.id) }))
    node.on('total', ({ total }, { src }) => void totals.set(src, total))
    node.on('read', () => ({ type: 'read_ok', value: [...totals.values()].reduce((a, b) => a + b) }))
  }
  const { rows, text } = await measure('5.5', counter, {
    operations: [
      add(100, 'n1', { delta: 100 }),
      add(4000, 'n1', { delta: 20 }),
      add(5000, 'n5', { delta: -3 }),
    ],
  })
  expect(rows[0]).toEqual(['n1', 100, 20, 120, 117])
  expect(rows[4]).toEqual(['n5', 0, -3, 97, 117])
  expect(text).toMatch(/on 117\..* 217 by sum, or 120 by maximum.* was 100 /)
})

it('5.6: bytes per second and node, at each size and load', async () => {
  function ticking(node: Node) {
    node.on('write', () => {
      sendTo(node, node.peers, { type: 'tick' })
      return { type: 'write_ok', ts: 0 }
    })
    node.on('kv_read', () => ({ type: 'kv_read_ok', key: '', value: 0, ts: 0 }))
    node.on('tick', () => {})
    node.every(500, () => sendTo(node, node.peers, { type: 'tick' }))
  }
  const { rows } = await measure('5.6', ticking)
  // Two ticks a second, and then half a tick more, because two nodes share one write a second.
  const [idle, writing] = [2 * tickBytes, Math.round(2.5 * tickBytes)]
  expect(rows).toEqual([10, 100, 1000].map((keys) => [keys, idle, idle, writing, writing]))
})
