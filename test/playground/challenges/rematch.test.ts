import path from 'node:path'
import { afterAll, assert, describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { prepareChallenge } from '../../../lib/playground/challenges/prepare.ts'
import { playRematch } from '../../../lib/playground/challenges/rematch.ts'
import { createSimulator } from '../../../lib/playground/challenges/search.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import { bundleOrThrow } from '../../runtime/sandbox/harness.ts'
import { shippedChallenges } from './shipped.ts'

const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
afterAll(() => sandbox.close())

const pairs = await Promise.all(
  allTasks(loadTrack()).map(async (task) => {
    const grader = await loadGrader(findPackageRoot(), task)
    return (grader.answers ?? []).map((id) => ({ number: task.number, task, grader, id }))
  }),
)

describe.each(pairs.flat())('an attack on $id.slug, in $number', ({ task, grader, id }) => {
  const earlier = shippedChallenges.find(({ name }) => name === `${id.task} ${id.slug}`)
  assert(earlier)
  const rematch = async (file: string, onGrader = grader) => {
    const { solution } = await prepareChallenge(earlier.challenge, {
      ...earlier,
      ownFile: undefined,
      sandbox,
    })
    const simulate = createSimulator(sandbox, await bundleOrThrow(file))
    return playRematch(onGrader, simulate, async ({ slug }) => (slug === id.slug ? solution : undefined))
  }

  it("fails against the task's solution", async () => {
    expect(await rematch(solutionFile(task))).toMatchObject({ task: id.task, verdict: { kind: 'survived' } })
  })

  it('still breaks the program that it was made for', async () => {
    const result = await rematch(solutionFile(earlier.task), { ...earlier.grader, answers: [id] })
    expect(result).toMatchObject({ task: id.task, verdict: { kind: 'won', symptom: { id: id.slug } } })
  })
})
