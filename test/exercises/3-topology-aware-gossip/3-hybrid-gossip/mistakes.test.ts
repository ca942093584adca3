import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/solution.ts'
import plumtree from '../../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/variants/plumtree.ts'
import { diagnoseProgram, loadBuggyPrograms } from '../../../support/task-grading.ts'

const getBuggyProgram = await loadBuggyPrograms('3-topology-aware-gossip/3-hybrid-gossip')

const scenarios = ['three', 'calm-25', 'crash-7', 'cut-10']

describe('hybrid gossip diagnosis', () => {
  it.each(grader.mistakes.map(({ slug }) => slug))('detects %s', (slug) => {
    expect(diagnoseProgram(grader, scenarios, getBuggyProgram(slug))).toContain(slug)
  })

  it.each([
    ['the reference solution', solution],
    ['Plumtree', plumtree],
  ])('detects no mistakes in %s', (_, main) => {
    expect(diagnoseProgram(grader, scenarios, main)).toEqual([])
  })
})
