import { type Example, fail, format, type Problem, step } from '#checks'
import { definePlans, nodeIds, replicaDefaults } from '#scenarios'
import type { Value } from '#trace'
import { finalRead } from '../../../shared/metrics.ts'
import { addRequest as add } from '../../../shared/sets.ts'
import { contract } from './checks.ts'
import { merge } from './scenarios.ts'

export const example: Example = {
  setup: 'Each node gets a different element. Later, n3 merges a stale set with only a.',
  plan: () =>
    definePlans({ ...replicaDefaults, contract })({
      latency: { kind: 'constant', ms: 10 },
      nodes: nodeIds(3),
      requests: [
        { at: 100, node: 'n1', body: add('a') },
        { at: 101, node: 'n2', body: add('b') },
        { at: 102, node: 'n3', body: add('c') },
        { at: 2000, node: 'n3', body: merge(['a']) },
      ],
    }),
  expects: { convergesByEnd: true },
  checks: ['grow-only'],
  earlierDesign: 'Replacing instead of merging',
  metrics: [finalRead],
  withIntegers: {
    values: { a: 7, b: 8, c: 9 },
    setup: 'Each node gets a different element. Later, n3 merges a stale set with only 7.',
  },
}

export const problem: Problem = {
  name: 'Every node ends up with every element',
  expects: { convergesByEnd: true },
  plan: example.plan,
  *evaluate(run) {
    for (const write of run.requests('add')) {
      const value = write.request.element as Value
      const last = run.events('forget').findLast((event) => event.value === value)
      if (!last || run.replicas.nodesMissing(value).length < run.nodes.length) continue
      const label = format.value(value)
      yield fail({
        reason: 'element-overwritten',
        message: `Every message arrived, but ${label} vanished from every node. Each kept only the set that happened to arrive last.`,
        value,
        steps: [
          step.requested(write, value),
          step.event(last, `Gossip overwrote the last copy of ${label}, on ${last.node}.`),
        ],
      })
    }
  },
}
