import { expect, it, onTestFinished, vi } from 'vitest'
import { buildExampleHistory } from '../../../../lib/analysis/history/example-history.ts'
import { buildNetworkView } from '../../../../lib/analysis/propagation/network-view.ts'
import type { LoadedTable, TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { getCurrentViewer, getDisplay } from '../../../../lib/tui/screens/run/display.ts'
import type { RunState } from '../../../../lib/tui/screens/run/state.ts'
import { broadcast, floodTrace, ring } from '../../../render/flood.ts'
import { violatedReport } from '../../../render/reports.ts'
import { comparison, debriefedReport, gradeAs, manualClock } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { flushPromises, inspect, startGraded } from '../../start-session.ts'

const trace = floodTrace(ring(4), [broadcast(100, 'n1', 7), broadcast(900, 'n1', 8)])
const network = buildNetworkView(trace)

const createTable = (programHash = debriefedReport.programHash): LoadedTable => ({
  program: { kind: 'own', file: '/a.ts' },
  run: {
    kind: 'finished',
    programHash,
    network,
    setup: 'Two values.',
    table: buildExampleHistory(network, {}, undefined),
    comparison,
  },
})

async function start(load: TuiServices['runTable'] = async () => createTable(), report = debriefedReport) {
  const clock = manualClock()
  const runTable = vi.fn(load)
  const { session, press } = await startGraded({ grade: gradeAs(report), runTable, clock })
  onTestFinished(session.close)
  const getRun = () => inspect(session).run as RunState
  async function show(...keys: string[]) {
    press(...keys)
    await flushPromises()
    return getDisplay(getRun()).kind
  }
  return { clock, runTable, getRun, show }
}

it('runs the example once, when Table opens, and keeps the graded runs reachable', async () => {
  const { runTable, getRun, show } = await start()
  expect(runTable).not.toHaveBeenCalled()
  expect(await show('tab')).toBe('example')
  expect(getCurrentViewer(getRun())?.network.trace).toBe(trace)
  expect(await show(':graded run')).toBe('viewer')
  expect(await show(":task's example")).toBe('example')
  expect(await show(':next run')).toBe('viewer')
  expect(runTable).toHaveBeenCalledOnce()
})

it('plays the example only while it is on display, and restarts it from the debrief', async () => {
  const { clock, getRun, show } = await start()
  await show('tab')
  clock.advance(500)
  expect(getRun().example?.playback?.at).toBeGreaterThan(0)
  await show('shift-tab')
  expect(clock.timerCount).toBe(0)
  await show('space')
  expect(getRun().example?.playback).toMatchObject({ at: 0, isPlaying: true })
  await show('right')
  expect(getRun().example?.playback).toMatchObject({ at: 1, isPlaying: false })
})

it.each<[string, TuiServices['runTable']]>([
  ['the program was edited after it passed', async () => createTable('edited')],
  ["the program can't run the example", async () => ({ ...createTable(), run: { kind: 'no-state' } })],
  ['the task has no example', async ({ task }) => ({ nearestTask: task })],
  ['the file is missing', () => Promise.reject(new Error('Missing.'))],
])("keeps the graded run's table if %s", async (_, load) => {
  const { show } = await start(load)
  expect(await show('tab')).toBe('viewer')
})

it("doesn't run the example after a failure", async () => {
  const { runTable, getRun, show } = await start(undefined, violatedReport)
  await show('tab')
  expect(getRun().tab).toBe('Table')
  expect(runTable).not.toHaveBeenCalled()
})

it('gives a screen reader the whole example at once', async () => {
  const services = { grade: gradeAs(debriefedReport), runTable: async () => createTable() }
  const { press } = await renderApp(services, undefined, true)
  expect(await press('enter', 'g', 'tab')).toMatch(/Two values.*Our baseline.*Your program/s)
})
