import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/grader.ts'
import type { Fault } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/solution.ts'
import heartbeats from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/heartbeats.js'
import subtree from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/waits-for-subtree.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createEvidenceFinder, loadBuggyPrograms } from '../../../support/task-grading.ts'
import { crash, lastWords, onTree, pause, type Told } from './failing-tree.ts'

const wrong = await loadBuggyPrograms('3-topology-aware-gossip/2-tree-failure')
const evidence = createEvidenceFinder(grader)

type Story = [Told[], Fault[]]

// In the programs' tree n1 has n2 and n3, n2 has n4 and n5, n3 has n6 and n7, and in a longer list n4 has n8 and n9.
const values: Told[] = [
  [1100, 'n1', 4242],
  [1200, 'n1', 4343],
]
const inner: Story = [values, [crash('n2', 1050)]]
const parent: Story = [
  [
    [1100, 'n4', 4242],
    [1110, 'n4', 4343],
  ],
  [crash('n2', 1050)],
]
const dying: Story = [values, [lastWords('n2')]]
const slow: Story = [values, [pause('n2', 1050, 2850)]]
const returning: Story = [[...values, [3600, 'n3', 4444], [3700, 'n6', 4545]], [crash('n2', 1050, 3000)]]
const twin: Story = [
  [
    [1300, 'n1', 4242],
    [1400, 'n1', '4242'],
    [1410, 'n1', 4343],
  ],
  [crash('n2', 1050)],
]
const stories = { inner, parent, dying, slow, returning, twin }

const play = (main: ProgramMain, [told, faults]: Story) =>
  onTree(main, told, faults, { until: 6000, size: 9 })

const fair = [solution, subtree, heartbeats as ProgramMain].flatMap((right) =>
  Object.values(stories).map((story) => play(right, story)),
)

describe.each<[string, Story, RegExp]>([
  ['acks-missing', inner, /sent no "broadcast_ack" back/],
  ['timeout-never-fires', inner, /total_failures: 0.*sent nothing directly/],
  ['fallback-only-to-dead-child', inner, /directly to n2 itself/],
  ['fallback-stops-at-children', inner, /further behind n2/],
  ['fallback-leaves-some-out', parent, /on the same side of the tree/],
  ['trusts-the-ack', dying, /n2 acknowledged 4242 to n1 at .* and crashed/],
  ['resends-forever', inner, /directly to n2 5 times/],
  ['slow-counts-as-dead-twice', slow, /sent it directly as well/],
  ['forwards-the-fallback', inner, /it fell back itself/],
  ['timed-out-adds-up', inner, /nothing timed out in between/],
  ['pending-keeps-timed-out', inner, /still counted it: pending: /],
  ['counts-neighbours', inner, /the number of silent neighbours/],
  ['never-forgives', returning, /did not send it along the tree to n2/],
  ['acks-only-new', slow, /which knew it when it came/],
  ['one-wait-per-neighbour', inner, /the later one directly to .*, and the one before to nobody/],
  ['mixes-up-twins', twin, /both 4242 and "4242"|both "4242" and 4242/],
])('the evidence of %s', (slug, story, sentence) => {
  it('is what its program did', () => {
    expect(evidence(slug, play(wrong(slug), story))).toMatch(sentence)
  })

  it('is in nothing that a right program does, whatever fails', () => {
    expect(fair.map((ran) => evidence(slug, ran)).filter((found) => found !== undefined)).toEqual([])
  })
})

describe('a program that waits for each neighbour with one value', () => {
  it.each(['mixes-up-twins', 'timeout-never-fires'])('is not taken for one of %s', (slug) => {
    const runs = Object.values(stories).map((story) => play(wrong('one-wait-per-neighbour'), story))
    expect(runs.flatMap((ran) => evidence(slug, ran) ?? [])).toEqual([])
  })
})

describe('a program that gives its neighbours another time than it should', () => {
  /** Ours, with a clock that goes so much faster. */
  const hurried =
    (factor: number): ProgramMain =>
    (node) =>
      solution(Object.create(node, { now: { value: () => node.now() * factor } }))

  it('is not taken for one that counts neighbours, when it waits twice as long', () => {
    expect(evidence('counts-neighbours', play(hurried(1 / 2), inner))).toBeUndefined()
  })

  it('is not taken for one that counts one silence twice, when it gives up at once', () => {
    const story: Story = [[...values, [1590, 'n1', 4444]], [crash('n2', 1050)]]
    expect(evidence('slow-counts-as-dead-twice', play(hurried(100), story))).toBeUndefined()
  })
})
