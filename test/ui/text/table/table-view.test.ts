import stringWidth from 'string-width'
import { expect, it } from 'vitest'
import { hasRounds, listRounds } from '../../../../lib/grading/cluster/gossip-rounds.ts'
import {
  buildNetworkView,
  hasPropagation,
  type NetworkView,
} from '../../../../lib/grading/cluster/network-view.ts'
import { countTraffic } from '../../../../lib/grading/cluster/traffic.ts'
import { paintPlain } from '../../../../lib/ui/format/paint.ts'
import { asciiSymbols } from '../../../../lib/ui/format/symbols.ts'
import { formatTable } from '../../../../lib/ui/format/table.ts'
import { buildPropagationModel } from '../../../../lib/ui/models/table/build-table.ts'
import { renderFinalState } from '../../../../lib/ui/text/report/final-state.ts'
import { buildRoundsView } from '../../../../lib/ui/text/table/rounds-view.ts'
import { buildPropagationView } from '../../../../lib/ui/text/table/table-view.ts'
import { runPlan, simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'
import { broadcast, floodTrace, ring } from '../../flood.ts'

const style = { width: 80, paint: paintPlain, symbols: asciiSymbols }

/** Runs a task's solution in its first few scenarios. */
async function simulateTask(folder: string): Promise<NetworkView[]> {
  const load = (file: string) => import(new URL(`../../../../${file}`, import.meta.url).href)
  const { default: grader } = await load(`exercises/${folder}/grader.ts`)
  const { default: main } = await load(`solutions/${folder}/solution.ts`)
  return grader.scenarios
    .slice(0, 5)
    .map(({ name }: { name: string }) =>
      buildNetworkView(runPlan(main, buildScenarioPlan(grader, name)).trace),
    )
}

function listStates(network: NetworkView): string[] {
  const { nodes, changeTimes } = network.propagation
  return changeTimes.slice(0, 60).flatMap((at) => {
    const model = buildPropagationModel(network, { at, since: at })
    return nodes.flatMap((node) => model.columns.map((_, column) => model.getCell(node, column).state))
  })
}

function expectToFit(network: NetworkView, width: number, height: number) {
  const cursor = { at: network.propagation.end / 2, since: 0, node: 'n2' }
  for (const buildView of hasRounds(network)
    ? [buildPropagationView, buildRoundsView]
    : [buildPropagationView]) {
    const { caption, table, notes } = buildView(network, cursor, { ...style, width, height })
    const lines = [...caption, ...formatTable(table, style), ...notes]
    expect(Math.max(...lines.map((line) => stringWidth(line)))).toBeLessThanOrEqual(width)
    expect(lines.length).toBeLessThan(height)
  }
}

it.each([
  ['2-gossip-protocol/3-gossip-timer', ['origin', 'present', 'in flight', 'dropped']],
  ['4-epidemic-crdts/2-twopset', ['present', 'removed']],
  ['4-epidemic-crdts/4-lww-data-loss', ['siblings', 'concurrent']],
])('the table for %s shows %j and fits any pane', async (folder, states) => {
  const networks = (await simulateTask(folder)).filter(hasPropagation)
  expect([...new Set(networks.flatMap(listStates))]).toEqual(expect.arrayContaining(states))
  for (const network of networks)
    for (const width of [36, 60, 76, 116])
      for (const height of [5, 16, 32]) expectToFit(network, width, height)
})

it("shows each node's view of each member", () => {
  const { trace } = simulateProgram(() => {}, { chart: { kind: 'members' } })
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
  const states = events.map(
    ({ at }) => buildPropagationModel(network, { at, since: at }).getCell('n1', 1).state,
  )
  expect(states).toEqual(['alive', 'suspect', 'wrongly removed'])
})

it('names every counter that a narrow table hides', () => {
  const writes = [1, 2, 3].map((value) => broadcast(100, 'n1', value))
  const network = buildNetworkView(floodTrace(ring(3), writes))
  const hiddenCounts = [30, 42, 48, 54].map((width) => {
    const { table, overflow, caption } = buildPropagationView(
      network,
      { at: 200, since: 200 },
      { ...style, width, height: 20 },
    )
    const hidden = ['sent', 'dups'].filter((name) => !table.columns.some(({ heading }) => heading === name))
    expect(`${overflow} ${caption}`.match(/sent|dups/g) ?? []).toEqual(hidden)
    return hidden.length
  })
  expect(new Set(hiddenCounts)).toEqual(new Set([0, 1, 2]))
})

it('counts a forward as a duplicate once it reaches a node that has the value', () => {
  const network = buildNetworkView(floodTrace(ring(3), [broadcast(100, 'n1', 7)]))
  expect([119, 120].map((at) => countTraffic(network, 'n2', at).duplicates)).toEqual([0, 1])
  expect(hasRounds(network)).toBe(false)
})

it('every forward-once message either informs a node or is a duplicate', async () => {
  const networks = (await simulateTask('2-gossip-protocol/1-gossip-fanout')).filter(
    (network) => hasRounds(network) && network.propagation.nodes.length >= 5,
  )
  const rounds = networks.flatMap((network) =>
    network.propagation.values.flatMap((value) => listRounds(network, value).slice(1)),
  )
  expect(rounds.some(({ predicted }) => predicted !== undefined)).toBe(true)
  for (const { sends, arrivals, duplicates } of rounds)
    expect(sends).toHaveLength(arrivals.length + duplicates.length)
})

it.each([
  ['0-warm-up/1-echo', /^$/],
  ['5-beyond-the-track/4-last-seat', /^(\d+ of \d+ seats sold|$)/],
])('%s prints no table', async (folder, expected) => {
  for (const network of await simulateTask(folder))
    expect(renderFinalState(network, style).join('\n')).toMatch(expected)
})

it("shows each node's value of a counter, and compares it with the sum of the adds", async () => {
  const [, , network] = (await simulateTask('5-beyond-the-track/5-pn-counter')) as [
    unknown,
    unknown,
    NetworkView,
  ]
  const listCells = (at: number) => {
    const model = buildPropagationModel(network, { at, since: at })
    return network.propagation.nodes.map((node) => [model.getCell(node, 0).text, model.isUpToDate(node, 0)])
  }
  const total = String(network.index.operations.at(-1)?.reply?.body.value)
  expect(listCells(network.propagation.end)).toEqual(Array(5).fill([total, true]))
  // During the partition, the nodes of each side agree, but none has the total.
  expect(listCells(11_000).map(([, agrees]) => agrees)).toEqual(Array(5).fill(false))
  expect(new Set(listStates(network))).toEqual(new Set(['up to date', 'stale']))
})
