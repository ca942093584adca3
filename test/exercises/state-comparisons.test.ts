import { describe, expect, it } from 'vitest'
import { evaluateRun } from '../../lib/grading/evaluate/evaluate.ts'
import type { StateComparison } from '../../lib/rules/checks/state-comparison.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { runPlan } from '../support/run.ts'
import { buildScenarioPlan, loadBuggyPrograms } from '../support/task-grading.ts'

async function findComparisons(task: string, slug: string, scenario: string): Promise<StateComparison[]> {
  const url = new URL(`../../exercises/${task}/grader/grader.ts`, import.meta.url)
  const { default: grader } = (await import(url.href)) as { default: Grader }
  const run = runPlan((await loadBuggyPrograms(task))(slug), buildScenarioPlan(grader, scenario))
  return evaluateRun(grader, run)
    .findings.flatMap(({ finding }) => (finding.kind === 'fails' ? finding.steps : []))
    .flatMap(({ comparison }) => comparison ?? [])
}

describe.each([
  ['4-epidemic-crdts/1-gset', 'merge-overwrites-set', 'script', 'grow-only'],
  ['4-epidemic-crdts/2-twopset', 'add-clears-tombstone', 'script', 'tombstone'],
  ['4-epidemic-crdts/3-lww-kv', 'no-tie-breaker', 'script', 'wins-tie'],
  ['4-epidemic-crdts/3-lww-kv', 'last-arrival-wins', 'partition', 'earlier'],
  ['4-epidemic-crdts/3-lww-kv', 'lost-epsilon', 'clock-jump', 'equal'],
  ['4-epidemic-crdts/4-lww-data-loss', 'merge-drops-siblings', 'race-vv', 'concurrent'],
  ['4-epidemic-crdts/4-lww-data-loss', 'local-write-loses-to-skew', 'slow-clock-lww', 'client-write'],
  ['5-beyond-the-track/3-orset', 'removes-concurrent-adds', 'partition', 'add-wins'],
  ['5-beyond-the-track/3-orset', 'reused-tags', 'partition', 'new-tag'],
])('the comparison for %s, %s in %s', (task, slug, scenario, reason) => {
  it(`gives the reason "${reason}", and a state that differs from the expected one`, async () => {
    const comparisons = await findComparisons(task, slug, scenario)
    expect(comparisons.flatMap(({ rows }) => rows.map((row) => row.reason))).toContain(reason)
    for (const { rows } of comparisons) {
      // A `has` row may omit its ts, which mustn't count as a difference.
      const comparesTs = rows.some(({ role }) => role === 'assigned')
      const listStates = (...roles: string[]) =>
        rows
          .filter(({ role }) => roles.includes(role))
          .map(({ value, element, ts }) => [value, element, comparesTs && ts])
      expect(listStates('has', 'assigned')).not.toEqual(listStates('expected'))
    }
  })
})

it("doesn't guess what a set's gossip meant", async () => {
  const [comparison] = await findComparisons(
    '5-beyond-the-track/3-orset',
    'removes-concurrent-adds',
    'partition',
  )
  expect(comparison?.rows.map(({ role }) => role)).toEqual(['had', 'expected', 'has'])
})

it('gives the writer of each value in a tie, and of no stored value otherwise', async () => {
  const task = '4-epidemic-crdts/3-lww-kv'
  const [tie] = await findComparisons(task, 'no-tie-breaker', 'script')
  expect(tie?.rows.filter(({ node }) => node === undefined)).toEqual([])
  const [older] = await findComparisons(task, 'last-arrival-wins', 'partition')
  expect(older?.rows.filter(({ node }) => node === undefined).map(({ role }) => role)).toEqual(['had', 'has'])
})
