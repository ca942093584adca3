import { expect } from 'vitest'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createPlan } from '../../support/run.ts'
import type { SandboxHarness } from './harness.ts'

/** Runs programs on nodes that start at different times. */
export function createStartRunner(harness: SandboxHarness) {
  const nodes = nodeIds(5)

  /** Returns each node's log lines. */
  async function runSource(source: string, overrides: Partial<Plan> = {}, name = 'program.ts') {
    const { observe: _, ...plan } = createPlan({
      nodes,
      startSpreadMs: 1000,
      until: 700,
      contract: {},
      ...overrides,
    })
    const [trace] = await runBundle(harness.sandbox, await harness.bundle(source, name), [plan])
    expect(trace?.end.kind).toBe('finished')
    const logs = trace?.events.filter((event) => event.kind === 'log') ?? []
    return plan.nodes.map((id) => logs.filter(({ node }) => node === id))
  }

  const runSetup = (body: string, overrides?: Partial<Plan>) =>
    runSource(
      `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
     export default (node) => { const tick = () => node.log(Date.now()); ${body} }`,
      overrides,
    )

  return { nodes, runSource, runSetup }
}
