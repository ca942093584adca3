import path from 'node:path'
import { expect, it } from 'vitest'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { createSimulator, searchChallenge } from '../../../lib/playground/challenges/search.ts'
import { bundleOrThrow, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { shippedChallenges } from './shipped.ts'

const harness = await setUpHarness()

it('has a fix for exactly the challenges with their own program', () => {
  for (const { name, challenge } of shippedChallenges)
    expect(Boolean(challenge.fixes?.length), name).toBe(challenge.program !== undefined)
})

const fixes = shippedChallenges.flatMap((shipped) =>
  (shipped.challenge.fixes ?? []).map(({ program }) => ({ ...shipped, program })),
)

it.each(fixes)('$program survives the attacks, and passes', async ({ task, grader, challenge, program }) => {
  const file = path.join(solutionsFolder(task), program)
  const simulate = createSimulator(harness.sandbox, await bundleOrThrow(file))
  expect((await searchChallenge({ grader, challenge, simulate })).kind).toBe('not-found')
  const { report } = await grade({ ...(await harness.createGradeOptions(task.number)), file })
  expect(report.verdict).toBe('passed')
})
