import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Node } from 'gossip-workbench'
import { describe, expect, it } from 'vitest'
import grader from '../../../exercises/1-naive-broadcast/5-partition-healing/grader/grader.ts'
import storeGrader from '../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import swimGrader from '../../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { buildRunData } from '../../../lib/extras/web/data/run.ts'
import { sampleAt, unpackFrame } from '../../../lib/extras/web/player/run-data.ts'
import { renderReportPage } from '../../../lib/extras/web/report-page.ts'
import { renderReportSection } from '../../../lib/extras/web/report-section.tsx'
import { advanceWithTraffic, sendRequest } from '../../../lib/playground/play/requests.ts'
import { createPlaygroundPlan } from '../../../lib/playground/play/setup.ts'
import { getFrameOptions } from '../../../lib/render/viewer/table-view.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { advancePlan, applyAction } from '../../../lib/rules/scenarios/live-plan.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import solution from '../../../solutions/1-naive-broadcast/5-partition-healing/variants/batched-acks.ts'
import store from '../../../solutions/4-epidemic-crdts/3-lww-kv/solution.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { passedReport } from '../../render/reports.ts'
import { findAxeViolations, hasBrowser, measurePhoneOverflow, setUpBrowser } from '../../support/browser.ts'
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
  expect(html).toMatch(/class="omissions muted">[^<]*The table was sampled/)
  expect(html).toMatch(/\d+ more values/)
})

describe.skipIf(!hasBrowser)('in a browser', () => {
  const openFile = setUpBrowser()
  function open(plan: Plan, main?: unknown) {
    const file = join(createTempDir(), 'run.html')
    writeFileSync(file, renderPage(plan, main))
    return openFile(file)
  }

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
