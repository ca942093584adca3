import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/1-tree-broadcast/grader.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/solution.ts'
import batching from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/variants/invited-batches.ts'
import { diagnoseProgram, loadBuggyPrograms } from '../../../support/task-grading.ts'

const getBuggyProgram = await loadBuggyPrograms('3-topology-aware-gossip/1-tree-broadcast')

/** The mistakes can be told apart only in large clusters. */
const scenarios = ['grid-25', 'line-25', 'star-100']

describe('tree broadcast diagnosis', () => {
  it.each(grader.mistakes.map(({ slug }) => slug))('detects %s', (slug) => {
    expect(diagnoseProgram(grader, scenarios, getBuggyProgram(slug))).toContain(slug)
  })

  it.each([
    ['the reference solution', solution],
    ['the batching variant', batching],
  ])('detects no mistakes in %s', (_, main) => {
    expect(diagnoseProgram(grader, scenarios, main)).toEqual([])
  })
})
