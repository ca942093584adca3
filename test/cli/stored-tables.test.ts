// Compares each task's table, and its Problem's, with a file in stored-tables/. A file is a second source for the
// captions only if it has been read against its trace, so after `npm run update`, read the changed lines that way.
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { updateAdvice } from '../support/stored.ts'
import { expectSuccess, runWorkbench } from './in-process.ts'

const tasks = await Promise.all(
  allTasks(loadTrack()).map(async (task) => ({ ...task, grader: await loadGrader(findPackageRoot(), task) })),
)

describe.each(tasks)('task $number', ({ number, grader }) => {
  if (grader.example ?? grader.plainGossip)
    it('prints its stored table', async () => {
      const table = await expectSuccess(`table ${number} --reference`)
      await expect(table, updateAdvice).toMatchFileSnapshot(`stored-tables/${number}.txt`)
    })

  it("prints its Problem's stored run", async () => {
    const { stdout } = await runWorkbench(`show ${number}`)
    const demonstration = stdout.slice(stdout.indexOf('Demonstration with'), stdout.indexOf('Watch it:'))
    await expect(`${demonstration.trimEnd()}\n`, updateAdvice).toMatchFileSnapshot(
      `stored-tables/${number}-problem.txt`,
    )
  })
})
