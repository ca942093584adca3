import { expect, it } from 'vitest'
import type { History } from '../../../lib/analysis/history/history.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { buildViewerHistory } from '../../../lib/render/pictures/history/viewer-history.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { createCrashCheck } from '../../../lib/report/crash-check.ts'
import { findLeadingCheck } from '../../../lib/report/report.ts'
import { expectSameAccount } from '../../examples/same-account.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'
import { locateProgram } from '../../support/program-files.ts'

const harness = await setUpHarness()

async function tell(name: string): Promise<History> {
  const options = await harness.createGradeOptions(name.slice(0, 3))
  const { report, featuredRun } = await grade({ ...options, file: locateProgram(name) })
  const { explanation } = report
  expect.assert(featuredRun)
  const check = createCrashCheck(report, featuredRun) ?? findLeadingCheck(report)
  const viewer = createViewer(featuredRun, check, { explanation })
  // A fatal error whose code wasn't recorded has a code frame instead.
  if (explanation) expectSameAccount(viewer, explanation)
  return buildViewerHistory(viewer, 76)
}

const listMarkedNodes = ({ rows, nodes }: History) =>
  nodes.filter((_, column) => rows.some(({ cells }) => cells[column]?.errors.length))
const listEvents = ({ rows }: History) => rows.flatMap(({ events }) => events)

it('marks the node that threw', async () => {
  expect(listMarkedNodes(await tell('4.3-entries-as-array'))).toEqual(['n2'])
})

it('has a row for an arrival that changed nothing', async () => {
  const { rows } = await tell('2.3-add-spread')
  const index = rows.findIndex(({ isBlamed }) => isBlamed)
  expect(rows[index]?.events).toMatchObject([
    { kind: 'explained', event: { arrow: { outcome: 'delivered' } } },
  ])
  expect(rows[index]?.cells).toEqual(rows[index - 1]?.cells)
})

it("shows the writers' clocks in lww mode, and marks only the node that rejected the write", async () => {
  const history = await tell('4.4-lww-raw-clock')
  expect(listMarkedNodes(history)).toEqual(['n1'])
  // n2 wrote at 216 ms, with a clock that was 900 ms ahead. A shrunk run starts at 1,000 s.
  expect(history.rows.at(-1)?.cells[0]?.entries).toMatchObject([{ value: 'ahead', version: 1001.116 }])
})

it("shows each node's own timestamp for a value", async () => {
  const history = await tell('4.3-merge-restamps.js')
  const versions = history.rows.flatMap(({ cells }) => cells[1]?.entries[0]?.version ?? [])
  // The reply to the write had the first, and the reply to the client's read had the last.
  expect([versions[0], versions.at(-1)]).toEqual([1000.1, 1004.81])
})

it("says nothing about a state that it couldn't read", async () => {
  const history = await tell('4.4-context-nan')
  expect(history.rows[0]).toMatchObject({ events: [{ outcome: 'ok' }], cells: [{ isUnreadable: true }] })
})

it('shows all four forwards around a triangle', async () => {
  const links = listEvents(await tell('1.2-own-root')).flatMap((event) => {
    const link = event.kind === 'explained' ? event.event.arrow : event.kind === 'send' && event
    return link ? `${link.from}>${link.to}` : []
  })
  // The origin, n2, sends to both others, which then send to each other.
  expect(links.sort()).toEqual(['n1>n3', 'n2>n1', 'n2>n3', 'n3>n1'])
})
