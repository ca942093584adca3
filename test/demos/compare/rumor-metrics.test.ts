import { expect, it } from 'vitest'
import { createRumorMetrics } from '../../../lib/demos/compare/rumor-metrics.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { createPlan, runPlan } from '../../support/run.ts'

it('counts every rumor as traffic, and only first arrivals as delays', () => {
  const sends = [
    { src: 'n1', dest: 'n2', at: 100 },
    { src: 'n2', dest: 'n1', at: 200 },
    { src: 'n2', dest: 'n3', at: 400 },
    { src: 'n3', dest: 'n2', at: 500 },
  ]
  const main: ProgramMain = (node) => {
    node.on('rumor', () => {})
    for (const { src, dest, at } of sends)
      if (src === node.id) node.after(at, () => node.send(dest, { type: 'rumor' }))
  }
  const operations = [{ at: 50, client: 'c1', node: 'n1', body: { type: 'start' } }]
  const run = runPlan(main, createPlan({ nodes: ['n1', 'n2', 'n3', 'n4', 'n5'], operations }))
  const metrics = Object.fromEntries(createRumorMetrics(5, 100).map(({ id, measure }) => [id, measure(run)]))
  expect(metrics).toEqual({ residue: 0.4, traffic: 0.8, meanDelay: 2.5, maxDelay: 4 })
})
