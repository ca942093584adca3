import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { statePath } from '../../../lib/course/workspace/workspace.ts'
import { loadAttack, saveAttack } from '../../../lib/playground/challenges/saved-attacks.ts'
import { serializePlanFile } from '../../../lib/playground/play/plan-file.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { buildSeededPlan } from '../../../lib/rules/grader/planned-runs.ts'
import { addFiles } from '../../course/track/exercises.ts'
import { it } from '../../course/workspace/fixture.ts'
import { task } from '../../support/first-task.ts'

it('loads the latest win, and never rewrites a committed one, such as one from 1.0.0', async ({
  workspace,
}) => {
  const [scenario] = (await loadGrader(findPackageRoot(), task)).scenarios
  if (scenario === undefined) throw new Error('The task has no scenario.')
  const withSeed = (seed: number) => ({ ...buildSeededPlan(scenario, 1), seed })
  const id = { task: '1.1', slug: 'a' }
  const [name, text] = [
    'attacks/1.1-a-yours.plan.json',
    serializePlanFile({ task: '1.1', plan: withSeed(1) }),
  ]
  addFiles(statePath(workspace), { [name]: text })
  expect((await loadAttack(workspace, id))?.seed).toBe(1)
  saveAttack(workspace, id, withSeed(2), '2026-01-02')
  saveAttack(workspace, { ...id, slug: 'b' }, withSeed(3), '2026-01-03')
  expect((await loadAttack(workspace, id))?.seed).toBe(2)
  expect(readFileSync(statePath(workspace, name), 'utf8')).toBe(text)
})
