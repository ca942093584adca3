import path from 'node:path'
import { afterAll, assert, describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { prepareChallenge } from '../../../lib/playground/challenges/prepare.ts'
import { playRematch } from '../../../lib/playground/challenges/rematch.ts'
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
    const program = { bundle: await bundleOrThrow(file), sandbox }
    return playRematch(onGrader, program, async ({ slug }) => (slug === id.slug ? solution : undefined))
  }

  it("fails against the task's solution", async () => {
    expect(await rematch(solutionFile(task))).toMatchObject({ task: id.task, verdict: { kind: 'survived' } })
  })

  it('still breaks the program that it was made for', async () => {
    const result = await rematch(solutionFile(earlier.task), { ...earlier.grader, answers: [id] })
    expect(result).toMatchObject({ task: id.task, verdict: { kind: 'won', symptom: { id: id.slug } } })
  })
})

it("keeps 4.2's milk from a Maelstrom node, in the challenge and in the rematch", async () => {
  const ownFile = path.join(import.meta.dirname, '../../programs/stdio/or-set.cjs')
  const earlier = shippedChallenges.find(({ name }) => name === '4.2 late-tombstone')
  const later = pairs.flat().find(({ number }) => number === '5.3')
  assert(earlier && later)
  const prepared = await prepareChallenge(earlier.challenge, { ...earlier, ownFile, sandbox })
  expect(prepared).toMatchObject({ program: { kind: 'solution' }, ownResult: { kind: 'needs-strings' } })
  const program = { bundle: await bundleOrThrow(ownFile), sandbox }
  expect(await playRematch(later.grader, program, async () => prepared.solution)).toBeUndefined()
})
