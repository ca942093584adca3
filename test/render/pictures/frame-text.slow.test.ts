import stringWidth from 'string-width'
import { expect, it } from 'vitest'
import {
  buildNetworkView,
  hasPropagation,
  type NetworkView,
} from '../../../lib/analysis/propagation/network-view.ts'
import { countDuplicates } from '../../../lib/analysis/propagation/traffic.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { downsample } from '../../../lib/common/collections.ts'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { asciiSymbols } from '../../../lib/render/format/symbols.ts'
import { renderFrame } from '../../../lib/render/pictures/table/frame-text.ts'
import { renderRunTable } from '../../../lib/render/pictures/table/run-table.ts'
import { renderPrintedTable } from '../../../lib/render/print/printed-table.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { findCell } from '../../support/frames.ts'
import { runPlan, simulateProgram } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'
import { broadcast, floodTrace, ring } from '../flood.ts'

const style = { width: 80, paint: paintPlain, symbols: asciiSymbols }

/** Runs a task's solution in its first few scenarios. */
async function simulateTask(folder: string): Promise<NetworkView[]> {
  const load = (file: string) => import(new URL(`../../../${file}`, import.meta.url).href)
  const { default: grader } = await load(`exercises/${folder}/grader/grader.ts`)
  const { default: main } = await load(`solutions/${folder}/solution.ts`)
  return grader.scenarios
    .slice(0, 5)
    .map(({ name }: { name: string }) =>
      buildNetworkView(runPlan(main, buildScenarioPlan(grader, name)).trace),
    )
}

function listStates(network: NetworkView): string[] {
  return network.propagation.changeTimes
    .slice(0, 60)
    .flatMap((at) => buildTableFrame(network, at).rows.flatMap(({ cells }) => cells))
    .flatMap(({ state, status }) => (state ? `${status} ${state}` : []))
}

function expectToFit(network: NetworkView) {
  const viewer = { ...createViewer(network.trace, undefined), at: network.propagation.end / 2, node: 'n2' }
  for (const mode of ['overview', 'nodes'] as const)
    for (const width of [36, 60, 76, 116])
      for (const height of [5, 16, 32]) {
        const lines = renderRunTable(viewer, mode, { ...style, width, height })
        expect(Math.max(...lines.map((line) => stringWidth(line)))).toBeLessThanOrEqual(width)
        expect(lines.length).toBeLessThanOrEqual(height)
      }
}

it.each([
  '1-naive-broadcast/5-partition-healing',
  '2-gossip-protocol/3-gossip-timer',
  '5-beyond-the-track/5-pn-counter',
])('the headings and the legend of %s stay in place as the clock advances', async (folder) => {
  for (const network of (await simulateTask(folder)).filter(hasPropagation)) {
    const viewer = { ...createViewer(network.trace, undefined), isPlaying: true }
    const layouts = downsample(network.propagation.changeTimes, 30).map((at) => {
      const lines = renderRunTable({ ...viewer, at }, 'overview', { ...style, height: 16 })
      return `${lines.length} ${lines.find((line) => /^ (value|node) /.test(line))}`
    })
    expect([...new Set(layouts)]).toEqual([expect.stringMatching(/^16 {2}(value|node)/)])
  }
})

it.each([
  ['2-gossip-protocol/3-gossip-timer', ['correct origin', 'correct present', 'pending absent']],
  ['4-epidemic-crdts/2-twopset', ['correct present', 'correct absent', 'pending stale']],
  ['4-epidemic-crdts/4-lww-data-loss', ['correct present', 'pending stale']],
])('the table for %s shows %j and fits any pane', async (folder, states) => {
  const networks = (await simulateTask(folder)).filter(hasPropagation)
  expect([...new Set(networks.flatMap(listStates))]).toEqual(expect.arrayContaining(states))
  for (const network of networks) expectToFit(network)
})

it("shows each node's view of each member", () => {
  const { trace } = simulateProgram(() => {}, {
    replicas: { kind: 'membership', dropWithinMs: 1, rejoinWithinMs: 1 },
  })
  const change = (id: number, kind: 'learn' | 'forget', state: string) => ({
    id,
    at: id,
    kind,
    node: 'n1',
    value: state,
    record: { node: 'n2', state, incarnation: 0 },
  })
  const events = [change(0, 'learn', 'alive'), change(1, 'learn', 'suspect'), change(2, 'forget', 'suspect')]
  const network = buildNetworkView({ ...trace, events })
  const cells = events.map(({ at }) => findCell(buildTableFrame(network, at), 'n1', 'n2'))
  expect(cells.map(({ state, status }) => `${status} ${state}`)).toEqual([
    'correct present',
    'pending suspect',
    'wrong absent',
  ])
})

it('names every counter that a narrow table hides', () => {
  const writes = [1, 2, 3].map((value) => broadcast(100, 'n1', value))
  const network = buildNetworkView(floodTrace(ring(3), writes))
  const hiddenCounts = [44, 48, 54, 70].map((width) => {
    const lines = renderFrame(buildTableFrame(network, 200, { rows: 'nodes' }), {
      ...style,
      width,
      height: 20,
    })
    const hidden = ['sent', 'dups'].filter((name) => !lines[1]?.includes(name))
    expect(lines.find((line) => line.includes('no room for'))?.match(/sent|dups/g) ?? []).toEqual(hidden)
    return hidden.length
  })
  expect(new Set(hiddenCounts)).toEqual(new Set([0, 1, 2]))
})

it('counts a forward as a duplicate once it reaches a node that has the value', () => {
  const network = buildNetworkView(floodTrace(ring(3), [broadcast(100, 'n1', 7)]))
  expect([119, 120].map((at) => countDuplicates(network, 'n2', at))).toEqual([0, 1])
})

it.each([
  ['0-warm-up/1-echo', /^$/],
  ['5-beyond-the-track/4-last-seat', /^(\d+ of \d+ seats sold|$)/],
])('%s prints no table', async (folder, expected) => {
  for (const network of await simulateTask(folder))
    expect(renderPrintedTable(createViewer(network.trace, undefined), style).join('\n')).toMatch(expected)
})

it("shows each node's value of a counter, and compares it with the sum of the adds", async () => {
  const [, , network] = (await simulateTask('5-beyond-the-track/5-pn-counter')) as [
    unknown,
    unknown,
    NetworkView,
  ]
  const listCells = (at: number) => {
    const frame = buildTableFrame(network, at)
    return network.propagation.nodes
      .map((node) => findCell(frame, node, 'sum'))
      .map(({ text, status }) => [text, status === 'correct'])
  }
  const total = String(network.index.operations.at(-1)?.reply?.body.value)
  expect(listCells(network.propagation.end)).toEqual(Array(5).fill([total, true]))
  // During the partition, the nodes of each side agree, but none has the total.
  expect(listCells(11_000).map(([, agrees]) => agrees)).toEqual(Array(5).fill(false))
  expect(new Set(listStates(network))).toEqual(new Set(['correct present', 'pending stale']))
})
