import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/solution.ts'
import plumtree from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/variants/plumtree.ts'
import { diagnoseProgram, loadBuggyPrograms } from '../../../support/task-grading.ts'

const wrong = await loadBuggyPrograms('3-topology-aware-gossip/3-hybrid-gossip')

/** Two without faults, one in which nodes crash, and one with a partition. */
const scenarios = ['three', 'calm-25', 'crash-7', 'cut-10']

describe('evidence of mistakes in a tree with gossip', () => {
  it.each(grader.mistakes.map(({ slug }) => slug))('names the program that makes this one: %s', (slug) => {
    expect(diagnoseProgram(grader, scenarios, wrong(slug))).toContain(slug)
  })

  it.each([
    ['a reckoned tree and ids', solution],
    ['a grown tree', plumtree],
  ])('finds nothing in a right program: %s', (_, main) => {
    expect(diagnoseProgram(grader, scenarios, main)).toEqual([])
  })
})
