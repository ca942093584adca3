import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Node } from 'gossip-workbench'
import { describe, expect, it } from 'vitest'
import grader from '../../../exercises/1-naive-broadcast/5-partition-healing/grader/grader.ts'
import storeGrader from '../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import swimGrader from '../../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import { listTimeline } from '../../../lib/analysis/explain/timeline.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { buildRunData } from '../../../lib/extras/web/data/run.ts'
import { sampleAt, unpackFrame } from '../../../lib/extras/web/player/run-data.ts'
import { renderReportPage } from '../../../lib/extras/web/report-page.ts'
import { renderReportSection } from '../../../lib/extras/web/report-section.tsx'
import { advanceWithTraffic, sendRequest } from '../../../lib/playground/play/requests.ts'
import { createPlaygroundPlan } from '../../../lib/playground/play/setup.ts'
import { getFrameOptions } from '../../../lib/render/viewer/table-view.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import type { Explanation } from '../../../lib/report/explanation.ts'
import type { Report } from '../../../lib/report/report.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { advancePlan, applyAction } from '../../../lib/rules/scenarios/live-plan.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import solution from '../../../solutions/1-naive-broadcast/5-partition-healing/variants/batched-acks.ts'
import store from '../../../solutions/4-epidemic-crdts/3-lww-kv/solution.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { createCheck, passedReport, violatedReport } from '../../render/reports.ts'
import {
  findAxeViolations,
  findBrokenWords,
  hasBrowser,
  hasScrollHint,
  measurePhoneOverflow,
  setUpBrowser,
} from '../../support/browser.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { simulateProgram } from '../../support/run.ts'

const simulate = (plan: Plan, main: unknown = solution) => simulateProgram(main as ProgramMain, plan).trace

const renderPage = (plan: Plan, main?: unknown) =>
  renderReportPage('Run', [renderReportSection({ report: passedReport, featuredRun: simulate(plan, main) })])

/** Suspects n2 after 2 s, and drops it after 4 s. */
function scriptedMembership(node: Node) {
  let seconds = 0
  node.every(1000, () => {
    seconds++
  })
  node.on('members', () => ({
    type: 'members_ok',
    members: node.nodeIds
      .filter((id) => id !== 'n2' || seconds < 4)
      .map((id) => ({ node: id, state: id === 'n2' && seconds >= 2 ? 'suspect' : 'alive', incarnation: 0 })),
  }))
}

function buildHealingPlan(): Plan {
  let plan = createPlaygroundPlan(grader, { nodes: 3, seed: 1 })
  plan = applyAction(advancePlan(plan, 100), { kind: 'partition', from: ['n3'] })
  plan = sendRequest(grader, advancePlan(plan, 100), 'n1', { type: 'broadcast', message: 7 })
  return advancePlan(applyAction(advancePlan(plan, 1000), { kind: 'heal' }), 3000)
}

it("a snapshot has the terminal's frame at every event, if there are few", () => {
  const viewer = createViewer(simulate(advanceWithTraffic(grader, buildHealingPlan(), 2000, 1)), undefined)
  const { table, omissions } = buildRunData({ viewer, steps: [], bundle: undefined })
  expect(omissions).toEqual([])
  expect(table?.note).toBeUndefined()
  for (const { at } of viewer.network.trace.events) {
    const frame = buildTableFrame(viewer.network, at, { ...getFrameOptions(viewer), node: undefined })
    expect(table && unpackFrame(table, at)).toEqual(frame)
  }
})

it('the network has the route to each node, from the time that the value arrives', () => {
  const viewer = createViewer(simulate(buildHealingPlan()), undefined)
  const { network } = buildRunData({ viewer, steps: [], bundle: undefined })
  expect(network?.deliveries.map(({ to }) => to)).toEqual(['n2', 'n3'])
  const path = network?.nodes.find(({ id }) => id === 'n2')?.path ?? []
  expect([sampleAt(path, 100), sampleAt(path, 4000)]).toEqual([[], ['n1', 'n2']])
})

it('a busy run stays under 1 MB, and says what it left out', () => {
  const plan = advanceWithTraffic(grader, createPlaygroundPlan(grader, { nodes: 25, seed: 1 }), 10_000, 10)
  const html = renderPage(plan)
  expect(Buffer.byteLength(html)).toBeLessThan(1_000_000)
  expect(html).toMatch(/Propagation table<\/h3>(?:(?!<h3>).)*"aside">The table was sampled/)
  expect(html).toMatch(/\d+ more values/)
})

describe.skipIf(!hasBrowser)('in a browser', () => {
  const openFile = setUpBrowser()
  function open(plan: Plan, main?: unknown) {
    const file = join(createTempDir(), 'run.html')
    writeFileSync(file, renderPage(plan, main))
    return openFile(file)
  }

  function openReport(report: Report, width: number) {
    const html = renderReportPage('Run', [renderReportSection({ report })])
    return openFile(join(createTempDir({ 'run.html': html }), 'run.html'), {
      viewport: { width, height: 800 },
    })
  }

  it('a busy run animates no messages, says so beside the network, and marks the gaps in its events', async () => {
    const plan = advanceWithTraffic(grader, createPlaygroundPlan(grader, { nodes: 25, seed: 1 }), 6000, 10)
    const { page } = await open(plan)
    expect(await page.locator('.network').textContent()).toContain("Messages aren't animated")
    for (const position of ['0.1', '0.5', '0.9']) {
      await page.getByRole('slider').fill(position)
      expect(await page.locator('.packet').count()).toBe(0)
    }
    const lines = await page.locator('.events li > :last-child').allTextContents()
    const counts = lines.map((line) =>
      Number(/^([\d,]+) events? left out/.exec(line)?.[1]?.replace(',', '') ?? 1),
    )
    expect(Math.max(...counts)).toBeGreaterThan(1)
    expect(counts.reduce((sum, count) => sum + count)).toBe(listTimeline(new Run(simulate(plan))).length)
  })

  it("on a phone, a debrief's rows stay on one line, under their headings", async () => {
    const headings = ['design', 'loss', 'reached', 'last arrival', 'messages until then', 'afterward']
    const table = {
      columns: headings.map((heading) => ({ heading })),
      rows: [['our 1.2 tree', '20%', '50%', 'incomplete', 13, 1405]],
    }
    const findings = { kind: 'measured', summary: '', limitation: '', table }
    const { page } = await openReport({ ...passedReport, debrief: { findings } } as Report, 390)
    const measure = async (selector: string) =>
      Promise.all((await page.locator(selector).all()).map((cell) => cell.boundingBox()))
    const [head, row] = await Promise.all([measure('.debrief thead th'), measure('.debrief tbody tr > *')])
    expect(row).toHaveLength(6)
    expect(row.map((box) => box?.x)).toEqual(head.map((box) => box?.x))
    expect(row[0]?.height).toBeLessThan(40)
    await expect.poll(() => hasScrollHint(page, '.scroll:has(.debrief)')).toBe(true)
    expect(await findAxeViolations(page)).toEqual([])
    expect(await measurePhoneOverflow(page)).toBe(0)
  })

  it.each([390, 1280])("at %i px, a diagram's words stay whole", async (width) => {
    const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6']
    const events = nodes.map((node, index) => ({
      at: index,
      node,
      kind: 'note',
      text: '',
      changes: [{ node, text: 'unacknowledged_messages = 1', isVariable: true }],
      arrow: {
        from: node,
        to: index === 0 ? 'n2' : `n${index}`,
        label: 'anti_entropy_digest_ok',
        outcome: 'delivered',
        remark: 'It returned the digest "4f53cda18c2baa0c".',
      },
    }))
    const states = nodes.map((node) => ({ node, text: 'suspects n1', isWrong: true }))
    const picture = { kind: 'sequence', nodes, outcome: { at: 9, states } }
    const explanation = { title: '', headline: '', opensOn: 0, events, picture } as Explanation
    const { page } = await openReport({ ...violatedReport, explanation }, width)
    expect(await page.locator('.arrow').count()).toBe(6)
    expect(await findBrokenWords(page, '.explanation')).toEqual([])
  })

  it("no badge overlaps its check's name, whatever its length", async () => {
    const checks = [createCheck('a', 'First', { status: 'skipped' }), createCheck('b', 'Second')]
    const { page } = await openReport({ ...passedReport, checks }, 1280)
    await page.evaluate("document.querySelector('.checks .badge').append(', and then a much longer label')")
    const badge = await page.locator('.checks .badge').first().boundingBox()
    const [first, second] = await Promise.all(
      ['First', 'Second'].map((name) => page.getByText(name, { exact: true }).boundingBox()),
    )
    expect(first?.x).toBeGreaterThan((badge?.x ?? NaN) + (badge?.width ?? NaN))
    expect(second?.x).toBe(first?.x)
  })

  it("shows a store's keys, and explains only the symbols in use", async () => {
    const write = (plan: Plan, node: string, value: string) =>
      advancePlan(sendRequest(storeGrader, plan, node, { type: 'write', key: 'x', value }), 500)
    let plan = advancePlan(createPlaygroundPlan(storeGrader, { nodes: 3, seed: 1 }), 100)
    plan = applyAction(plan, { kind: 'partition', from: ['n1'] })
    plan = applyAction(advancePlan(plan, 134), { kind: 'clock-step', node: 'n1', stepMs: 5000 })
    plan = write(write(advancePlan(plan, 1000), 'n1', 'old'), 'n2', '<b>')
    const { page, problems } = await open(advancePlan(applyAction(plan, { kind: 'heal' }), 2000), store)
    const read = (selector: string) => page.locator(selector).allTextContents()
    await page.getByRole('slider').fill('0.3')
    await expect.poll(() => read('.network .link.cut')).toHaveLength(2)
    await page.getByRole('slider').press('End')
    await expect
      .poll(() => read('.history [aria-current] td'))
      .toEqual([...Array(3).fill(expect.stringMatching(/^old @106\.23/)), expect.stringContaining('"<b>"')])
    expect(await read('.network .link.cut')).toEqual([])
    expect(await read('.network .legend li')).toContain('// cut link')
    expect(await read('.network .legend li')).not.toContain('/ cut one way')
    expect(await findAxeViolations(page)).toEqual([])
    expect(problems).toEqual([])
  })

  it('a SWIM run charts the crashed member', async () => {
    const start = advancePlan(createPlaygroundPlan(swimGrader, { nodes: 3, seed: 1 }), 1000)
    const plan = advancePlan(applyAction(start, { kind: 'crash', node: 'n2' }), 5000)
    const { page, problems } = await open(plan, scriptedMembership)
    expect(await page.locator('.chart h3').textContent()).toBe("Each node's view of n2")
    expect(await page.locator('.chart .legend').textContent()).toMatch(
      /down.*out of date.*suspected.*doesn't have it \(correct\)/,
    )
    expect(await page.locator('.network .down .name').textContent()).toBe('n2')
    const slider = page.getByRole('slider')
    await slider.fill('0.3')
    const { x = 0, width = 0 } = (await slider.boundingBox()) ?? {}
    const thumbWidth = 18
    const cursor = await page.evaluate<number>(
      "(({ left, right }) => (left + right) / 2)(document.querySelector('.cursor').getBoundingClientRect())",
    )
    expect(cursor).toBeCloseTo(
      x + thumbWidth / 2 + Number(await slider.inputValue()) * (width - thumbWidth),
      0,
    )
    expect(await findAxeViolations(page)).toEqual([])
    expect(await measurePhoneOverflow(page)).toBe(0)
    expect(problems).toEqual([])
  })
})

it("the status line's verb agrees with the number of nodes", () => {
  const viewer = createViewer(simulate(buildHealingPlan()), undefined)
  const { status = [] } = buildRunData({ viewer, steps: [], bundle: undefined })
  const learnedAt = viewer.network.trace.events.find(({ kind }) => kind === 'learn')?.at ?? 0
  expect([learnedAt, 3000].map((at) => sampleAt(status, at))).toEqual(['1 of 3 has 7', '3 of 3 have 7'])
})
