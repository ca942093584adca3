import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/3-orset/grader/grader.ts'
import { toRunSeed } from '../../../../lib/rules/scenarios/run-seeds.ts'
import { basicRuns } from '../../../../lib/rules/scenarios/run-shapes.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'

const plans = [1, 2, 3, 4, 5].map((seed) =>
  buildScenarioPlan(grader, 'generated', toRunSeed(seed, basicRuns.indexOf('large'))),
)

it.each<[string, (node: string, index: number) => string]>([
  ['its ID and a count from 0', (node, index) => node + index],
  ['its ID and a count from 1', (node, index) => node + (index + 1)],
  ['a count from 0 and its number', (node, index) => index + node.slice(1)],
  ['a count from 1 and its number', (node, index) => index + 1 + node.slice(1)],
])(
  'on every seed, a removed element shares its tag with one that must stay, if a node joins %s',
  (_, toTag) => {
    for (const { nodes, operations } of plans) {
      const adds = nodes.flatMap((node) =>
        operations
          .filter((request) => request.node === node && request.body.type === 'add')
          .map(({ body }, index) => ({ element: body.element, tag: toTag(node, index) })),
      )
      const listTags = (history: string) =>
        adds
          .filter(
            ({ element }) =>
              operations
                .filter(({ body }) => body.element === element)
                .map(({ body }) => body.type)
                .join() === history,
          )
          .map(({ tag }) => tag)
      const removed = listTags('add,remove')
      expect(listTags('add').filter((tag) => removed.includes(tag))).not.toEqual([])
    }
  },
)
