import path from 'node:path'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import { runGradingSearch } from '../../../lib/grading/explore/grading-search.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()
const root = findPackageRoot()
const programs = []
for (const task of allTasks(loadTrack(root)))
  if ((await loadGrader(root, task)).searchesWhileGrading)
    for (const file of [solutionFile(task), ...listPrograms(task, 'variants')])
      programs.push({ number: task.number, name: path.basename(file), file })

it.each(programs)(
  'the search finds no counterexample to $number $name',
  async ({ number, file }) => {
    const job = await buildJob({ ...(await harness.createGradeOptions(number)), file }, [])
    if (job.bundled.kind !== 'built') throw new Error(job.bundled.error.message)
    const search = await runGradingSearch(job, job.bundled.bundle)
    expect(search?.kind).toBeOneOf(['exhaustive', 'too-many-schedules'])
  },
  120_000,
)
