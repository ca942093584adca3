import { describe, expect, it } from 'vitest'
import { getConvergence } from '../../../../lib/analysis/replicas/agreement.ts'
import { compareReplicas } from '../../../../lib/analysis/replicas/compare.ts'
import {
  completeRequest,
  createChallengePlan,
  findBrokenRule,
} from '../../../../lib/playground/challenges/rules.ts'
import { addOpeningWrite } from '../../../../lib/playground/play/requests.ts'
import {
  createPlaygroundPlan,
  createTaskPlan,
  preparePlanForPlayground,
} from '../../../../lib/playground/play/setup.ts'
import { upgradeAttack } from '../../../../lib/playground/play/upgrade-attack.ts'
import { upgradePlan } from '../../../../lib/playground/play/upgrade-plan.ts'
import { paintPlain } from '../../../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../../../lib/render/format/symbols.ts'
import { listCaptions } from '../../../../lib/render/pictures/history/captions.ts'
import { buildViewerHistory } from '../../../../lib/render/pictures/history/viewer-history.ts'
import type { RunViewerState } from '../../../../lib/render/viewer/viewer-state.ts'
import { getClockOffset } from '../../../../lib/rules/scenarios/active-faults.ts'
import { applyAction } from '../../../../lib/rules/scenarios/live-plan.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import { listUnreadKeys } from '../../../../lib/simulator/trace/observed-keys.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { renderSelectedNode } from '../../../../lib/tui/kit/panes/node-details.ts'
import { listActionLines } from '../../../../lib/tui/screens/playground/action-log.ts'
import { listPlayTabs } from '../../../../lib/tui/screens/playground/state.ts'
import localTombstones from '../../../../solutions/4-epidemic-crdts/2-twopset/mistakes/tombstones-not-replicated.ts'
import noTieBreaker from '../../../../solutions/4-epidemic-crdts/3-lww-kv/mistakes/no-tie-breaker.ts'
import lww from '../../../../solutions/4-epidemic-crdts/3-lww-kv/solution.ts'
import duplicates from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/mistakes/duplicate-versions.ts'
import vectors from '../../../../solutions/4-epidemic-crdts/4-lww-data-loss/solution.ts'
import benchmark from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/solution.ts'
import { shippedChallenges } from '../../../playground/challenges/shipped.ts'
import { loadTask } from '../../../runtime/sandbox/harness.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { startPlayground } from './start-playground.ts'

const theme = { paint: paintPlain, symbols: unicodeSymbols }
const writeName = { type: 'write', key: 'name', value: 'alice' }
const mergeName = { type: 'kv_merge', entries: { name: { value: 'alice', ts: 1, node: 'n1' } } }

/** Opens a cluster on which x = 1 has spread. */
async function openStore(task: string, program: unknown, plan?: Plan) {
  const { grader } = await loadTask(task)
  const start = addOpeningWrite(grader, plan ?? createPlaygroundPlan(grader, { seed: 1 }))
  const playground = await startPlayground({ grader, plan: start })
  const { press, play, saveFile, session } = playground
  await saveFile(program)
  await press(':advance')
  async function send(body: Body) {
    await press('enter', 'down', 'enter', 'end')
    for (const key of [...Array<string>(70).fill('backspace'), ...JSON.stringify(body)]) session.press(key)
    await press('enter')
  }
  const getViewer = () => play().viewer as RunViewerState
  const getHistory = () => buildViewerHistory(getViewer(), 76)
  const getCells = () => getHistory().rows.at(-1)?.cells ?? []
  const getFirstItem = () => compareReplicas(getViewer().network, getViewer().at).items[0]
  const passDeadline = () => press(...Array<string>(6).fill(':advance'))
  return { ...playground, send, getViewer, getHistory, getCells, getFirstItem, passDeadline }
}

describe('a key that the user chose', async () => {
  const { grader } = await loadTask('4.3')
  const withFixedKeys = createTaskPlan(grader, { count: 3, seed: 1, topology: undefined })
  const saved = applyAction(withFixedKeys, { kind: 'request', node: 'n1', body: writeName, timeoutMs: 100 })

  it.each([
    ['a write', writeName, undefined],
    ['a merge', mergeName, undefined],
    ['a write in a graded run', writeName, { ...withFixedKeys, scenario: 'graded' }],
  ])('is observed after %s, an undo and a restart', async (_name, body, plan) => {
    const { press, send, agreement } = await openStore('4.3', lww, plan)
    await press('b', 'enter', ':advance')
    await send(body)
    expect(agreement()).toEqual({ kind: 'differ', nodes: ['n2', 'n3'] })
    await press('r', 'b')
    expect(agreement().kind).toBe('agree')
    await press(':undo', 'end')
    expect(agreement().kind).toBe('differ')
    await press('b', 'down', 'x', 'x', ':advance')
    expect(agreement().kind).toBe('agree')
  })

  it.each([
    ['playground', 'agree'],
    ['graded', 'unobserved'],
  ])("in a saved %s plan that doesn't list it gives %s", async (scenario, kind) => {
    const plan = preparePlanForPlayground(upgradePlan('4.3', { ...saved, scenario }))
    const { agreement } = await openStore('4.3', lww, plan)
    expect(agreement().kind).toBe(kind)
  })

  it.each([
    ['4.3', 'write', lww],
    ['4.4', 'vv_write', vectors],
  ])('can be an object, which a node of %s rejects', async (task, type, program) => {
    const { send, play, agreement } = await openStore(task, program)
    await send({ type, key: { toString: 1 }, value: 1 })
    expect([play().error, agreement().kind]).toEqual([undefined, 'agree'])
    expect(play().viewer?.network.index.operations.at(-1)?.reply?.body.code).toBe(12)
  })
})

it('observes every key that a challenge offers, and accepts an attack without an epoch', () => {
  for (const { grader, challenge } of shippedChallenges) {
    const { epochMs: _, ...plan } = createChallengePlan(grader, challenge)
    const requests = challenge.requests.map((request) => completeRequest(grader, plan, 'n1', request))
    expect(requests.flatMap((body) => listUnreadKeys(body, plan))).toEqual([])
    expect(findBrokenRule(grader, challenge, upgradeAttack('', plan))).toBeUndefined()
  }
})

it("claims no agreement once a node can't be read", async () => {
  const breaksLater: ProgramMain = (node) => {
    let isBroken = false
    node.on('write', () => {
      isBroken = node.id === 'n2'
      return { type: 'write_ok', ts: 1 }
    })
    node.on('kv_read', ({ key }) => {
      if (key !== 'x') throw node.error(20, 'Not found')
      return { type: isBroken ? 'oops' : 'kv_read_ok', value: 1, ts: 1 }
    })
  }
  const { press, agreement } = await openStore('4.3', breaksLater)
  expect(agreement().kind).toBe('agree')
  await press('down', 'enter', 'enter')
  expect(agreement().kind).toBe('unobserved')
})

it('adds a sibling with a blind write, and replaces both after a read', async () => {
  const { press, play, getCells } = await openStore('4.4', vectors)
  const listVersions = () => getCells()[1]?.entries.map(({ version }) => version)
  await press('down', 'enter', 'enter')
  expect(listVersions()).toEqual([{ c4: 1 }, { c5: 1 }])
  await press('enter', 'down', 'down', 'enter')
  expect(listVersions()).toEqual([{ c4: 1, c5: 2 }])
  expect(listActionLines(play(), theme).at(-1)).toContain('"context":{"c4":1,"c5":1}')
})

it("makes a sibling with the first write at n1, and loses a write once it's replayed in lww mode", async () => {
  const { press, getCells, getFirstItem, agreement } = await openStore('4.4', vectors)
  const listValues = () => getCells()[0]?.entries.map(({ value }) => value)
  await press('enter', 'enter', ':advance')
  expect([listValues(), getFirstItem()?.notice]).toEqual([[1, 2], undefined])
  await press('enter', 'down', 'down', 'enter', ':advance')
  expect([listValues(), getFirstItem()?.notice]).toEqual([[3], undefined])
  await press('enter', 'end', 'enter')
  expect([listValues(), agreement().kind]).toEqual([[3], 'agree'])
  expect(getFirstItem()?.notice).toBe('Lost write: x = 1 (n1) lost to the concurrent write 2 (n1)')
})

it('keeps the vectors of siblings with equal values', async () => {
  const { press, send, getCells, agreement } = await openStore('4.4', vectors)
  const listVersions = () => getCells()[0]?.entries.map(({ version }) => version)
  await send({ type: 'vv_write', key: 'x', value: 1, context: {} })
  expect([listVersions(), agreement().kind]).toEqual([[{ c4: 1 }, { c5: 1 }], 'differ'])
  await send({ type: 'vv_write', key: 'x', value: 1, context: { c4: 1 } })
  await press(':advance')
  expect([listVersions(), agreement().kind]).toEqual([[{ c4: 1, c5: 2 }], 'agree'])
})

it('names each sibling, with its own source', async () => {
  const { press, send, getViewer, getHistory } = await openStore('4.4', vectors)
  await press('enter', 'enter')
  await send({ type: 'vv_read', key: 'x' })
  const history = getHistory()
  expect(history.rows.flatMap((row) => listCaptions(row, history)).at(-1)).toContain(
    'returns 1 {c4:1}, 2 {c5:1}',
  )
  expect(renderSelectedNode(getViewer(), { ...theme, width: 200 }).join()).toMatch(
    /1 \(from c4.* and 2 \(from c5/,
  )
})

it("agrees on a fast clock's write, and says that a restarted node's write lost to it", async () => {
  const { press, agreement, getFirstItem, passDeadline } = await openStore('4.3', lww)
  await press(':skew', 'enter', 'enter', 'enter', ':advance', 'down', 'x', 'x', 'enter', 'enter')
  await passDeadline()
  expect(agreement().kind).toBe('agree')
  expect(getFirstItem()).toMatchObject({
    expected: '2',
    expectedCount: 3,
    notice: 'Lost write: x = 3 (n2) lost to the older write 2 (n1, clock +60 s)',
  })
})

it('marks a store without a tie-breaker', async () => {
  const { press, send, agreement, getFirstItem, passDeadline } = await openStore('4.3', noTieBreaker)
  for (const node of ['n1', 'n2']) {
    await send({ type: 'kv_merge', entries: { x: { value: node, ts: 500, node } } })
    await press('down')
  }
  await passDeadline()
  expect([agreement().kind, getFirstItem()?.marked?.mark]).toEqual(['differ', 'diverged'])
})

it.each([
  ['wrong', []],
  ['wrong', ['down', 'x', 'x', 'up', ':advance', ':advance']],
  ['diverged', ['x', 'x', ':advance', ':advance']],
])("marks a set that doesn't replicate tombstones as %s, after the keys %j", async (mark, keys) => {
  const { press, send, agreement, getFirstItem, passDeadline } = await openStore('4.2', localTombstones)
  await press(...keys)
  await send({ type: 'remove', element: 1 })
  await passDeadline()
  expect([agreement().kind, getFirstItem()?.marked?.mark]).toEqual(['differ', mark])
})

it('follows the next key with v, and then the key of a new write', async () => {
  const { press, send, getHistory } = await openStore('4.3', lww)
  for (const key of ['x', 'y', 'name']) await send({ ...writeName, key })
  await press(':advance')
  for (const key of ['x', 'y', 'name', 'x']) {
    await press('v')
    expect(getHistory().subject).toEqual({ kind: 'key', key })
  }
  await send({ ...writeName, value: 'bob' })
  expect(getHistory().subject).toEqual({ kind: 'key', key: 'name' })
})

it('has short timestamps, and never sets a clock below zero', async () => {
  const { press, play, getCells } = await openStore('4.3', lww)
  expect(getCells()[0]?.entries[0]?.version).toBe(100.001)
  await press(':skew', 'end', 'enter', ':skew', 'end', 'enter')
  expect(getClockOffset(play().plan, 'n1', play().at)).toBe(-70_000)
})

it('keeps its tabs in steady traffic', async () => {
  const { press, play } = await openStore('4.3', lww)
  const tabs = listPlayTabs(play())
  await press('t', ':advance', ':advance')
  expect(listPlayTabs(play())).toEqual(tabs)
})

it('claims no agreement once a read repeats a version', async () => {
  const { press, agreement } = await openStore('4.4', duplicates)
  await press(':advance')
  expect(agreement().kind).toBe('unobserved')
})

it('tells steady traffic from a partition in a store whose reads have no versions', async () => {
  const { press, getViewer, passDeadline } = await openStore('4.5', benchmark)
  await press('t')
  await passDeadline()
  await passDeadline()
  const states = Array.from({ length: 120 }, (_, index) =>
    getConvergence(getViewer().network, 1000 + 100 * index),
  )
  expect(new Set(states)).toEqual(new Set(['agree', 'propagating']))
  await press('t', 'b', 'enter', 'enter', 'enter', ':advance', ':advance', ':advance')
  expect(getConvergence(getViewer().network, getViewer().at)).toBe('differ')
})

it.each([
  ['before', ['x', 'x', 'enter', 'end', 'enter']],
  ['after', ['enter', 'end', 'enter', 'x', 'x']],
])('keeps a node in lww mode if it restarts %s that choice', async (_when, keys) => {
  const { press, getCells } = await openStore('4.4', vectors)
  await press(...keys, 'enter', 'enter', ':advance')
  expect(getCells().map(({ entries }) => entries.map(({ value }) => value))).toEqual([[2], [2], [2]])
})

it("calls a crashed node's write lost only once no copy can be in flight", async () => {
  const { press, getFirstItem, passDeadline } = await openStore('4.3', lww)
  await press('enter', 'enter', 'x')
  expect(getFirstItem()?.notice).toBeUndefined()
  await passDeadline()
  expect(getFirstItem()?.notice).toBe('Lost write: x = 2 (n1)')
})

it('calls no write lost if an earlier write had its value', async () => {
  const { press, send, getFirstItem } = await openStore('4.3', lww)
  await press('enter', 'enter', ':advance', 'down')
  await send({ type: 'write', key: 'x', value: 1 })
  await press('x')
  expect(getFirstItem()?.notice).toBeUndefined()
})

it("shows no timestamp in lww mode, because reads don't return it", async () => {
  const { press, getCells } = await openStore('4.4', vectors)
  await press('enter', 'end', 'enter', 'down', ':skew', 'end', 'enter', 'enter', 'enter', ':advance')
  expect(getCells()[1]?.entries).toMatchObject([{ value: 2, version: undefined }])
})

it('calls no write lost while a node that lacks the winner may still receive it', async () => {
  const { press, getFirstItem } = await openStore('4.3', lww)
  // n1 writes 2 behind a partition, with a fast clock. n2's write of 3 then waits at n3, which is paused.
  await press(':skew', 'enter', 'b', 'enter', 'enter', 'enter', 'down', 'down', ':pause n3')
  await press('up', 'enter', 'enter', ':advance', 'b', ':advance')
  expect(getFirstItem()?.notice).toBeUndefined()
  await press('down', ':resume', ':advance')
  expect(getFirstItem()?.notice).toBe('Lost write: x = 3 (n2) lost to the older write 2 (n1, clock +60 s)')
})

it('names no winner if a crash destroyed the only copy of a write', async () => {
  const { press, getFirstItem, passDeadline } = await openStore('4.3', lww)
  await press(':skew', 'enter', 'down', 'b', 'enter', 'up', 'enter', 'enter')
  await press('down', 'enter', 'enter', 'x', ':advance', 'b')
  await passDeadline()
  expect(getFirstItem()?.notice).toBe('Lost write: x = 3 (n2)')
})

it('names no winner if two siblings arrived as the lost write disappeared', async () => {
  const { press, send, getFirstItem } = await openStore('4.4', vectors)
  await press('down', 'b', 'enter', 'up')
  await send({ type: 'vv_write', key: 'x', value: 9, context: { c4: 1, c7: 5 } })
  await press('down', 'down')
  await send({ type: 'vv_write', key: 'x', value: 7, context: {} })
  await press(':advance', 'up', 'enter', 'enter', 'b', ':advance', ':advance')
  expect(getFirstItem()?.notice).toBe('Lost write: x = 2 (n2)')
})

it("names no winner if two nodes wrote the winner's value", async () => {
  const { press, send, getFirstItem } = await openStore('4.3', lww)
  await press('b', 'enter', 'down', 'down', ':skew', 'end', 'enter', 'up')
  await send({ type: 'write', key: 'x', value: 8 })
  await press('up')
  await send({ type: 'write', key: 'x', value: 8 })
  await press('x', 'down', 'down', 'enter', 'enter', ':advance')
  expect(getFirstItem()?.notice).toBe('Lost write: x = 2 (n3, clock -60 s)')
})

it('still names a winner that one node wrote twice', async () => {
  const { press, send, getFirstItem } = await openStore('4.3', lww)
  await press('b', 'enter', ':skew', 'enter')
  for (let count = 0; count < 2; count++) await send({ type: 'write', key: 'x', value: 8 })
  await press('down', 'enter', 'enter', 'b', ':advance', ':advance')
  expect(getFirstItem()?.notice).toContain('lost to the older write 8 (n1, clock +60 s)')
})

it("doesn't call a write older if it was sent while the lost one waited at a paused node", async () => {
  const { press, getFirstItem } = await openStore('4.3', lww)
  await press('down', ':skew', 'end', 'enter', ':pause n2', 'enter', 'enter', ':advance')
  await press('up', 'enter', 'enter', 'down', ':resume', ':advance')
  expect(getFirstItem()?.notice).toContain('lost to the concurrent write 3')
})

it('calls no write lost once hand-written gossip may have overwritten it', async () => {
  const { press, send, getCells, getFirstItem } = await openStore('4.4', vectors)
  await send({ type: 'gossip', entries: [['x', [{ value: 9, vc: { c4: 1, c9: 1 }, ts: 200, node: 'n2' }]]] })
  await press(':advance')
  expect([getCells()[0]?.entries.map(({ value }) => value), getFirstItem()?.notice]).toEqual([[9], undefined])
})

it('claims no agreement once a vector is too long for the trace', async () => {
  const { press, send, agreement } = await openStore('4.4', vectors)
  const context = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`c${10 + index}`, 1]))
  await send({ type: 'vv_write', key: 'x', value: 2, context })
  await press(':advance')
  expect(agreement().kind).toBe('unobserved')
})
