import { expect, it, onTestFinished, vi } from 'vitest'
import { buildExampleHistory } from '../../../../lib/analysis/history/example-history.ts'
import { buildNetworkView } from '../../../../lib/analysis/propagation/network-view.ts'
import { UserError } from '../../../../lib/common/user-error.ts'
import type { TableRun } from '../../../../lib/demos/table-run.ts'
import type { TuiServices } from '../../../../lib/tui/kit/store/services.ts'
import { broadcast, floodTrace, ring } from '../../../render/flood.ts'
import { violatedReport } from '../../../render/reports.ts'
import { comparison, manualClock } from '../../fakes.ts'
import { renderApp } from '../../render.tsx'
import { flushPromises, inspect, startSession } from '../../start-session.ts'

const trace = floodTrace(ring(4), [broadcast(100, 'n1', 7), broadcast(900, 'n1', 8)])
const network = buildNetworkView({ ...trace, plan: { ...trace.plan, teachesTopology: true } })
const run: TableRun = {
  kind: 'finished',
  programHash: '',
  network,
  setup: 'Two values.',
  table: buildExampleHistory(network, {}, undefined),
  comparison,
}
const runTable: TuiServices['runTable'] = async ({ isReference }) => ({
  program: { kind: isReference ? 'reference' : 'own', file: '/a.ts' },
  run,
})

async function renderWatched(changes: Partial<TuiServices>) {
  let saveNewest = () => {}
  const app = await renderApp({
    runTable,
    watch(_, onChange) {
      saveNewest = onChange
      return () => {}
    },
    ...changes,
  })
  async function save() {
    saveNewest()
    await flushPromises()
    return app.press()
  }
  return { ...app, save }
}

it('reveals a row at a time, and then an ending that is not a pass', async () => {
  const clock = manualClock()
  const { press } = await renderApp({ runTable, clock })
  const first = await press('w')
  expect(first).toMatch(/row 1 of.*broadcast 7/s)
  expect(first).not.toMatch(/learn|Earlier/)
  clock.advance(1500)
  expect(await press()).toMatch(/row 2 of.*learn 7/s)
  clock.advance(20_000)
  expect(await press()).toMatch(/Earlier.*not a grading/s)
  expect(clock.timerCount).toBe(0)
  expect(await press('space')).toBe(first)
  expect(await press('right', 'right', 'left')).toMatch(/row 2 of.*space play/s)
  expect(await press('tab', 'home')).toMatch(/\[Network\].*at 100 ms/s)
})

it('measures the baseline again for a program that gets other values', async () => {
  const { press } = await renderApp({
    clock: manualClock(),
    async runTable({ isReference }) {
      const baseline = { ...comparison.baseline, integersOnly: !isReference }
      return {
        program: { kind: isReference ? 'reference' : 'own', file: '/main.go' },
        run: { ...run, comparison: { ...comparison, baseline } },
      }
    },
    measureEarlierDesign: async ({ integersOnly }) => [integersOnly ? '42' : 'milk'],
  })
  expect(await press('w', 'end')).toMatch(/Earlier +42/)
  expect(await press('o', 'end')).toMatch(/Earlier +milk/)
})

it("shows a prediction's answer only at the end of our solution's run", async () => {
  const answer = { task: '1.1', text: 'Sixteen.' }
  const { press } = await renderApp({
    clock: manualClock(),
    runTable: async (request, ...rest) => ({
      ...(await runTable(request, ...rest)),
      answer: request.isReference ? answer : undefined,
    }),
  })
  expect(await press('w', 'o')).not.toContain(answer.text)
  expect(await press('end')).toContain(answer.text)
  expect(await press('o', 'end')).not.toContain(answer.text)
})

it('keeps the header above rows that scroll', async () => {
  const { press } = await renderApp({ runTable }, { columns: 80, rows: 12 })
  const frame = await press('enter', 'w', 'end')
  expect(frame).toMatch(/ms +n1 +n2.*not a grading/s)
  expect(frame).not.toContain('broadcast 7')
  expect(await press('page-up', 'page-up')).toMatch(/Two values.*ms +n1 +n2.*broadcast 7/s)
})

it('gives a screen reader the whole table at once', async () => {
  const { press } = await renderApp({ runTable }, { columns: 80, rows: 12 }, true)
  expect(await press('w')).toMatch(/At 100 ms, broadcast 7.*not a grading/s)
})

it("replays the learner's program on a save, and stays open after an error", async () => {
  const service = vi.fn(runTable)
  const { press, save } = await renderWatched({ runTable: service })
  expect(await press('w', 'o', 'end')).toContain('This is our solution.')
  expect(await save()).toMatch(/row 1 of.*This is your program/s)
  service.mockRejectedValueOnce(new UserError('gone', 'The file is gone.'))
  expect(await save()).toContain('The file is gone.')
  expect(await save()).toContain('broadcast 7')
})

it("keeps a prediction's run after a save, and continues to the Goal", async () => {
  const service = vi.fn(runTable)
  const { press, save, session } = await renderWatched({ runTable: service })
  await press('enter', 'shift-tab', 'enter')
  await save()
  await press('enter', 'enter')
  expect(service).toHaveBeenCalledOnce()
  expect(inspect(session)).toMatchObject({ screen: 'task', task: { page: 'Goal' } })
})

it('offers a failed grading only for the program that it graded', async () => {
  const findCurrentFailure = vi.fn<TuiServices['findCurrentFailure']>(async () => ({
    report: violatedReport,
  }))
  const { press, save } = await renderWatched({ findCurrentFailure })
  expect(await press('w')).toContain('failed its last grading')
  expect(await press('o')).not.toContain('last grading')
  expect(await press('o', ']')).toContain('The last grading')
  findCurrentFailure.mockResolvedValue(undefined)
  expect(await save()).toContain('outdated program')
  expect(await press('esc')).not.toMatch(/last grading|outdated/)
})

it.each([
  ['own', '/a.ts'],
  ['stub', undefined],
] as const)("steps through only the learner's own code (%s)", async (kind, file) => {
  const { session, press } = startSession({
    runTable: async () => ({ program: { kind, file: '/a.ts' }, run }),
  })
  onTestFinished(session.close)
  press('w')
  await flushPromises()
  press('enter')
  expect(inspect(session).stepper).toMatchObject({ file })
})

it('plays plain gossip for a task that has no cluster, and goes back to the list', async () => {
  const { press } = await renderApp({
    runTable: async () => ({ plainGossip: { nodes: 25, fanout: 3, loss: 0 } }),
  })
  expect(await press('w')).toContain('Push gossip: 25 nodes')
  expect(await press('esc')).toContain('w propagation table')
})

it("describes the stepper's own keys in its help, on one screen", async () => {
  const { press } = await renderApp({ runTable })
  const help = await press('w', 'enter', '?')
  expect(help).toMatch(/next event.*this node's events/s)
  // This run has no code, so it has no variables.
  expect(help).not.toMatch(/last change|next variable/)
  expect(help).not.toMatch(/\d+ more/)
})
