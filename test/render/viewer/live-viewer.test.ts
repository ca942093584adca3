import { describe, expect, test } from 'vitest'
import { getConvergence } from '../../../lib/analysis/replicas/agreement.ts'
import { layoutLogRows } from '../../../lib/render/pictures/logs-pane.ts'
import { buildNetworkPicture } from '../../../lib/render/pictures/network/picture.ts'
import {
  createLiveViewer,
  getClusterStatus,
  getMessagesPerOperation,
  updateLiveViewer,
} from '../../../lib/render/viewer/live-viewer.ts'
import { buildViewerFrame } from '../../../lib/render/viewer/table-view.ts'
import { reduceViewer } from '../../../lib/render/viewer/viewer-actions.ts'
import type { RunViewerState } from '../../../lib/render/viewer/viewer-state.ts'
import type { LiveAction } from '../../../lib/rules/scenarios/live-plan.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { renderSelectedNode } from '../../../lib/tui/kit/panes/node-details.ts'
import { findCell } from '../../support/frames.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { createLwwStore, runLwwStore } from '../../support/lww-store.ts'
import { createPlan } from '../../support/run.ts'
import { ring } from '../flood.ts'
import { plainStyle } from '../style.ts'
import { broadcast, flood, floodSetup, open, openFlood, play } from './live-script.ts'

const canvas = { ...plainStyle(90), height: 24 }
const storeSetup = { ...runLwwStore({}, [], { until: 1 }).trace.plan, nodes: ['n1', 'n2', 'n3'] }

const write = (node: string, value: string): LiveAction => ({
  kind: 'request',
  node,
  body: { type: 'write', key: 'x', value },
  timeoutMs: 1000,
})

/** The trace as it was at time `until`, with the same event objects. */
function sliceTrace(trace: Trace, until: number): Trace {
  const events = trace.events.filter(({ at }) => at < until)
  return { ...trace, plan: { ...trace.plan, until }, events, end: { kind: 'finished', at: until } }
}

function snapshot(viewer: RunViewerState) {
  const { network, flow, timeline } = viewer
  return {
    network: { ...network, trace: undefined, index: network.index.sent.length },
    flow,
    timeline,
    status: getClusterStatus(viewer),
    table: buildViewerFrame(viewer, 'nodes', 20),
    picture: buildNetworkPicture(viewer),
    node: renderSelectedNode(viewer, canvas),
    logs: layoutLogRows(network, canvas.width),
  }
}

/** Suspects its first peer whenever that peer's heartbeats stop. */
const failureDetector: ProgramMain = (node) => {
  const heardAt = new Map(node.peers.map((peer) => [peer, node.now()]))
  let members = node.peers.map((peer) => ({ node: peer, state: 'alive', incarnation: 0 }))
  node.on('heartbeat', (_, { src }) => void heardAt.set(src, node.now()))
  node.on('read', () => ({ type: 'read_ok', members }))
  node.every(100, () => {
    node.log('tick')
    for (const peer of node.peers) node.send(peer, { type: 'heartbeat' })
    members = [...heardAt].map(([peer, at]) => ({
      node: peer,
      state: node.now() - at > 250 ? 'suspect' : 'alive',
      incarnation: 0,
    }))
  })
}
const memberSetup = createPlan({
  nodes: ['n1', 'n2', 'n3'],
  chart: { kind: 'members' },
  replicas: { kind: 'membership', dropWithinMs: 32_000, rejoinWithinMs: 15_000 },
  observe: {
    request: { type: 'read' },
    reply: 'read_ok',
    field: 'members',
    columns: ['node', 'state', 'incarnation'],
  },
})

describe.each([
  {
    name: 'broadcast',
    main: flood,
    setup: { ...floodSetup, ...createPlan({ topology: ring(5) }) },
    request: broadcast,
  },
  {
    name: 'store',
    main: createLwwStore(),
    setup: storeSetup,
    request: (node: string, n: number) => write(node, `v${n}`),
  },
  { name: 'membership', main: failureDetector, setup: memberSetup, request: () => 1 },
])('a growing $name run', ({ main, setup, request }) => {
  test.each([1, 2, 3])('looks the same as one built from scratch (seed %i)', (seed) => {
    const faults: LiveAction[] = [
      { kind: 'partition', from: ['n1'], isOneWay: true },
      { kind: 'clock-step', node: 'n1', stepMs: 5000 },
      { kind: 'pause', node: 'n2' },
      { kind: 'crash', node: 'n3' },
      { kind: 'heal' },
      { kind: 'resume', node: 'n2' },
      { kind: 'restart', node: 'n3' },
    ]
    const script = faults.flatMap((fault, step) => [request(`n${1 + (step % 3)}`, step), 150, fault, 250])
    const latency = { kind: 'uniform', min: 5, max: 150 } as const
    const trace = play(main, { ...setup, seed, latency, loss: 0.2, duplicate: 0.2 }, script)
    const rng = createRng(seed, 'slices')
    let viewer = open(sliceTrace(trace, 1))
    for (let until = 2; until < trace.plan.until; until += Math.ceil(rng() ** 2 * 600)) {
      const [slice, { index }] = [sliceTrace(trace, until), viewer.network]
      const at = rng() < 0.3 ? rng() * until : until
      viewer = updateLiveViewer(viewer, slice, at)
      expect(viewer.network.index).toBe(index)
      expect(snapshot(viewer)).toEqual(snapshot(createLiveViewer(slice, at)))
    }
  })
})

test('a branch replaces the old future, and keeps the selected node', () => {
  const picked = reduceViewer(openFlood(broadcast('n1', 1), 500, broadcast('n1', 2), 500), {
    kind: 'node',
    by: 1,
  })
  const branch = play(flood, floodSetup, [
    broadcast('n1', 1),
    500,
    broadcast('n3', 3),
    500,
    broadcast('n3', 4),
    500,
  ])
  const viewer = updateLiveViewer(picked, branch, branch.plan.until)
  expect(snapshot(viewer)).toEqual(snapshot({ ...open(branch), node: 'n2' }))
})

test('an empty run has a table, and its clock keeps going', () => {
  const viewer = openFlood(3000)
  expect(viewer.timeline.at(-1)?.at).toBe(3001)
  expect(buildViewerFrame(viewer, 'overview', 10).headline).toBe('No values written yet')
  expect(getClusterStatus(viewer)).toEqual({ agreement: { kind: 'agree' }, messages: 0 })
})

test('the selection follows the newest value until the user picks one', () => {
  const trace = play(
    flood,
    floodSetup,
    [1, 2, 3].flatMap((value) => [broadcast('n1', value), 1000]),
  )
  const getValue = (viewer: RunViewerState) => updateLiveViewer(viewer, trace, 3000).flow.value?.value
  const viewer = open(sliceTrace(trace, 1500))
  const picked = reduceViewer(viewer, { kind: 'value', by: -1 })
  expect([viewer.flow.value?.value, getValue(viewer), getValue(picked)]).toEqual([2, 3, 1])
  const last = reduceViewer(updateLiveViewer(picked, trace, 3000), { kind: 'value', by: -1 })
  expect([last, reduceViewer(last, { kind: 'value', by: 1 })].map(({ isFollowing }) => isFollowing)).toEqual([
    false,
    true,
  ])
})

test('in steady traffic the selection stays on one value for long enough to watch it spread', () => {
  const viewer = openFlood(
    ...[1, 2, 3, 4].flatMap((value) => [{ ...broadcast('n1', value), isTraffic: true }, 100]),
  )
  expect(viewer.flow.value?.value).toBe(1)
})

test('a message in flight has not carried its value yet', () => {
  const viewer = openFlood(broadcast('n1', 1), 49)
  expect(buildNetworkPicture(viewer).links.map(({ hasCarried }) => hasCarried)).toEqual([false, false])
  expect(getClusterStatus(viewer)).toEqual({
    agreement: { kind: 'differ', nodes: ['n2', 'n3'] },
    messages: 1,
  })
})

test("the messages of startup don't count toward the cost of an operation", () => {
  const greets: ProgramMain = (node) => {
    flood(node)
    node.on('hello', () => {})
    for (const peer of node.peers) node.send(peer, { type: 'hello' })
  }
  const trace = play(greets, { ...floodSetup, startSpreadMs: 500 }, [broadcast('n1', 1), 49])
  expect(getClusterStatus(open(trace)).messages).toBe(1)
})

test('the cost of an operation leaves out the gossip of an idle cluster', () => {
  const pings: ProgramMain = (node) => {
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('broadcast', () => ({ type: 'broadcast_ok' }))
    node.on('ping', () => {})
    if (node.id === 'n1') node.every(100, () => node.send('n2', { type: 'ping' }))
  }
  const traffic = [1, 2, 3].flatMap((value) => [{ ...broadcast('n1', value), isTraffic: true }, 999])
  const { network } = open(play(pings, floodSetup, [broadcast('n1', 0), 10_000, ...traffic, 10_000]))
  const costs = [9000, 12_500, 14_500, 20_000].map((at) => getMessagesPerOperation(network, at))
  expect(costs).toEqual([undefined, 10, 10, undefined])
})

test('steady traffic counts as propagating, and only a stalled value as a difference', () => {
  const traffic = Array.from({ length: 30 }, (_, value) => [broadcast('n1', value), 100]).flat()
  const cut: LiveAction = { kind: 'partition', from: ['n3'] }
  const crashes = ['n2', 'n3'].map((node): LiveAction => ({ kind: 'crash', node }))
  const scripts = [traffic, [cut, ...traffic], [...traffic, 500], [...traffic, ...crashes, 500], [500]]
  expect(
    scripts.map((script) => openFlood(...script)).map(({ network, at }) => getConvergence(network, at)),
  ).toEqual(['propagating', 'differ', 'agree', undefined, undefined])
})

test('active faults show in the table and the network, and not before they begin', () => {
  const viewer = openFlood(
    100,
    { kind: 'partition', from: ['n2'], to: ['n1'], isOneWay: true },
    { kind: 'clock-step', node: 'n1', stepMs: -2000 },
    { kind: 'pause', node: 'n2' },
    { kind: 'crash', node: 'n3' },
    { kind: 'loss', probability: 0.2 },
    100,
  )
  const { partition, rows } = buildViewerFrame(viewer, 'nodes', 10)
  expect(partition).toMatch(/^cut n2 to n1 \(one way\) since/)
  expect(rows.slice(1, 4)).toMatchObject([{ label: 'n1' }, { label: 'n2', isPaused: true }, { label: 'n3' }])
  expect(buildViewerFrame({ ...viewer, at: 50 }, 'nodes', 10)).toMatchObject({
    partition: undefined,
    rows: [{}, { label: 'n1' }, { isPaused: false }, {}, {}],
  })
  expect(buildNetworkPicture(viewer).links.filter(({ isCut }) => isCut)).toMatchObject([
    { from: 'n1', to: 'n2' },
  ])
})

test("a store's table shows a write that lost to an older one from a fast clock", () => {
  const trace = play(createLwwStore(), storeSetup, [
    { kind: 'clock-step', node: 'n1', stepMs: 5000 },
    { kind: 'partition', from: ['n1'] },
    write('n1', 'old'),
    500,
    write('n2', 'new'),
    500,
    { kind: 'heal' },
    500,
  ])
  const inspect = (at: number) => {
    const viewer = createLiveViewer(trace, at)
    return {
      frame: buildViewerFrame(viewer, 'overview', 10),
      ...getClusterStatus(viewer),
    }
  }
  const [partitioned, healed] = [inspect(1000), inspect(1500)]
  expect(partitioned.agreement).toEqual({ kind: 'differ', nodes: ['n2', 'n3'] })
  expect(findCell(partitioned.frame, 'n2', '"x"').state).toBe('stale')
  expect(healed.agreement).toEqual({ kind: 'agree' })
  expect(healed.frame.headline).toBe(
    'Lost write: x = "new" (n2) lost to the older write "old" (n1, clock +5 s)',
  )
  expect(healed.frame.marks).toEqual([])
  expect(findCell(healed.frame, 'n2', '"x"')).toMatchObject({ text: '"old"', detail: '(lost "new")' })
})

test('the membership chart follows the latest crash, which the survivors suspect but still list', () => {
  const viewer = open(
    play(failureDetector, memberSetup, [
      { kind: 'restart', node: 'n2' },
      500,
      { kind: 'crash', node: 'n3' },
      1000,
    ]),
  )
  expect(viewer.chart?.summary(viewer.at, 'n1')).toBe('n3 as its running peers see it: 2 suspect')
  expect(getClusterStatus(viewer).agreement).toEqual({ kind: 'agree' })
})
