import { type Example, type ExampleMetric, fail, type Problem, step } from '#checks'
import { definePlans, isolateNode, nodeIds, partition, replicaDefaults } from '#scenarios'
import { finalRead } from '../../../shared/metrics.ts'
import { addRequest as add, removeRequest as remove } from '../../../shared/sets.ts'
import { contract, findResurrections } from './checks.ts'

const resurrections: ExampleMetric = {
  heading: 'x came back',
  measure: (run) => ([...findResurrections(run)].length > 0 ? 'yes' : 'no'),
}

export const example: Example = {
  setup: 'n3 is cut off while x is removed. Then a client adds x again at n3, and later at n1.',
  plan: () =>
    definePlans({ ...replicaDefaults, contract })({
      latency: { kind: 'constant', ms: 10 },
      nodes: nodeIds(3),
      faults: [partition('n3 isolated', 1500, 3000, isolateNode(nodeIds(3), 'n3'))],
      requests: [
        { at: 100, node: 'n1', body: add('x') },
        { at: 1600, node: 'n1', body: remove('x') },
        { at: 2000, node: 'n3', body: add('x') },
        { at: 5000, node: 'n1', body: add('x') },
      ],
    }),
  expects: { convergesByEnd: true },
  checks: ['stays-removed'],
  earlierDesign: 'Deleting from a G-Set',
  metrics: [resurrections, finalRead],
  withIntegers: {
    values: { x: 7 },
    setup: 'n3 is cut off while 7 is removed. Then a client adds 7 again at n3, and later at n1.',
    metrics: [{ ...resurrections, heading: '7 came back' }, finalRead],
  },
}

export const problem: Problem = {
  name: 'A removed element stays removed',
  expects: { convergesByEnd: true },
  plan: example.plan,
  *evaluate(run) {
    for (const { node, value, removal, reappearance } of findResurrections(run)) {
      const { from, message: gossip } = run.triggerOf(reappearance)
      yield fail({
        reason: 'element-resurrected',
        message: `${node} removed "x", and gossip from ${from} brought it back. To ${node}, that old copy looked just like a new add.`,
        value,
        steps: [
          step.event(removal, `${node} deleted "x", and kept no record of it.`),
          gossip && step.received(gossip, value),
          step.event(reappearance, `${node} had "x" again.`),
        ],
      })
    }
  },
}
