import { expect, it } from 'vitest'
import swim from '../../../exercises/5-beyond-the-track/1-swim/grader/grader.ts'
import phi from '../../../exercises/5-beyond-the-track/2-phi-accrual/grader/grader.ts'
import seats from '../../../exercises/5-beyond-the-track/4-last-seat/grader/grader.ts'
import mergedSet from '../../../exercises/5-beyond-the-track/4-last-seat/stub.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import type { RunChart } from '../../../lib/render/chart/chart-model.ts'
import { createRunChart } from '../../../lib/render/chart/create-chart.ts'
import { renderRunChart } from '../../../lib/render/chart/task-chart.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import roundRobin from '../../../solutions/5-beyond-the-track/1-swim/variants/round-robin.ts'
import fixedShares from '../../../solutions/5-beyond-the-track/4-last-seat/mistakes/no-rebalancing.ts'
import { runPlan } from '../../support/run.ts'
import { buildScenarioPlan } from '../../support/task-grading.ts'
import { plainStyle } from '../style.ts'

const buildChart = (...run: Parameters<typeof runPlan>) =>
  createRunChart(buildNetworkView(runPlan(...run).trace), undefined) as RunChart
const render = (chart: RunChart, { at = 1e6, width = 80, height = 14 } = {}) =>
  renderRunChart(chart, at, 'n1', { ...plainStyle(width), height })

const membershipChart = buildChart(roundRobin, { ...buildScenarioPlan(swim, 'stall'), until: 15_000 })
const oversold = buildChart(mergedSet, { ...buildScenarioPlan(seats, 'partition'), until: 9000 })
const phiChart = buildChart(
  (node: Node) => {
    node.on('suspicion', () => ({ type: 'suspicion_ok', phi: { n3: node.id === 'n1' ? 9 : 2 } }))
  },
  buildScenarioPlan(phi, 'relayed'),
)

it('shows a paused member being suspected and refuting the suspicion', () => {
  const [subjectRow, ...others] = render(membershipChart)
  expect(subjectRow).toMatch(/ ─+‖+1─+$/)
  expect(others.join('\n')).toMatch(/─\?+1─/)
  expect(membershipChart.summary(15_000, 'n1')).toMatch(/: 11 alive$/)
})

it('draws only up to the current time', () => {
  expect(render(membershipChart, { at: 4000 })[0]).toMatch(/ ─+‖+$/)
})

it('draws above the limit only if seats are oversold', () => {
  const above = (chart: RunChart) => render(chart).join('\n').split('52 │')[0]
  expect(above(oversold)).toContain('█')
  expect(above(buildChart(fixedShares, buildScenarioPlan(seats, 'partition')))).toMatch(/^[\s│]+$/)
})

it('plots two nodes side by side against the thresholds', () => {
  expect(render(phiChart).join('\n')).toMatch(/^8 │.█+ {2}8 │╌+$/m)
  expect(phiChart.summary(5000, 'n1')).toBe('phi of n3: 9 on n1, 2 on n2')
})

it.each([
  [20, 3],
  [30, 5],
  [57, 6],
  [120, 30],
])('stays within %i columns and %i lines', (width, height) => {
  for (const chart of [membershipChart, oversold, phiChart]) {
    const lines = render(chart, { width, height })
    expect(lines.length).toBeLessThanOrEqual(height)
    expect(lines.filter(({ length }) => length > width)).toEqual([])
  }
})
