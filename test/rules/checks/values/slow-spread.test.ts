import { expect, it } from 'vitest'
import { buildFailedResult } from '../../../../lib/grading/evaluate/evaluate.ts'
import { findPace } from '../../../../lib/rules/checks/rounds/pace.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import { checkConvergenceDeadline } from '../../../../lib/rules/checks/values/convergence-deadline.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'

const nodes = ['n1', 'n2', 'n3', 'n4']
const deadlineMs = 2500

/** Each node gossips to the next, so by default n2, n3 and n4 get the value just after 1, 2 and 3 s. */
const relay =
  ({ intervalMs = 1000, n4IgnoresUntil = 0, skipsN4Until = 0 } = {}): ProgramMain =>
  (node) => {
    const seen = installBroadcastHandlers(node)
    const startedAt = node.now()
    const next = nodes[nodes.indexOf(node.id) + 1]
    node.on('state', ({ values }) => {
      if (node.id !== 'n4' || node.now() - startedAt >= n4IgnoresUntil)
        for (const value of values) seen.add(value)
    })
    node.every(intervalMs, () => {
      if (next && (next !== 'n4' || node.now() - startedAt >= skipsN4Until))
        node.send(next, { type: 'state', values: [...seen] })
    })
  }

const simulate = (main: ProgramMain, plan: Partial<Plan> = {}) =>
  simulateProgram(main, { nodes, operations: [broadcast(100, 'n1', 4242)], until: 6000, ...plan })

function report(run: Run) {
  const evaluate = () => checkConvergenceDeadline(run, workload, deadlineMs)
  const check = { id: 'convergence', name: '', scenarios: [], modes: [], deadlineMs, evaluate }
  return buildFailedResult(check, '1.3', { run, finding: expectFailure(evaluate()) })
}

it.each([
  ['arrives late', 6000],
  ['is still spreading when the run ends', 2700],
])('blames the first timer on the route of a value that %s', (_, until) => {
  const { picture, reason, steps = [] } = report(simulate(relay(), { until }))
  expect([picture, reason]).toEqual(['spread', 'not-converged-after-write'])
  expect(findCauseStep(steps)).toMatchObject({ kind: 'send', node: 'n1', at: 1000, value: 4242 })
})

it.each([
  ['was ignored', { intervalMs: 700, n4IgnoresUntil: 2600 }],
  ['stood still for many rounds', { intervalMs: 200, skipsN4Until: 3000 }],
  ['stopped spreading', { skipsN4Until: Infinity }],
])("doesn't blame the rate if the value %s", (_, options) => {
  expect(report(simulate(relay(options))).picture).toBeUndefined()
})

it("measures the receiver's timer if nodes pull", () => {
  const run = simulate((node) => {
    const seen = installBroadcastHandlers(node)
    node.on('pull', (_, { src }) => node.send(src, { type: 'state', values: [...seen] }))
    node.on('state', ({ values }) => {
      for (const value of values) seen.add(value)
    })
    node.every(800, () => {
      for (const peer of node.peers) node.send(peer, { type: 'pull' })
    })
  })
  expect(findPace(run, 4242, 'n4')).toMatchObject({
    send: { src: 'n4', at: 800 },
    intervalMs: 800,
    fanouts: [3],
  })
})
