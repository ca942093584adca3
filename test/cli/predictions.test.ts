import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { parsePrediction } from '../../lib/course/track/prediction.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { readTaskSections } from '../../lib/course/track/task-sections.ts'
import { loadComparisons } from '../../lib/demos/compare/load.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { expectSuccess } from './in-process.ts'

const root = findPackageRoot()

// Other tests run every example, problem, solution and comparison, so it's enough here that they exist.
it.each(allTasks(loadTrack()))('the prediction of $number has a run that answers it', async (task) => {
  const { idea, prediction } = readTaskSections(task)
  expect(idea.split('\n\n').at(-1)).toMatch(/^\*\*Predict:\*\* /)
  if (prediction === undefined) expect.fail('The Idea must end with a command that the UI can open.')
  const grader = await loadGrader(root, task)
  switch (prediction.kind) {
    case 'problem':
      return expect(grader.problem).toBeDefined()
    case 'table':
      return expect(grader.example).toBeDefined()
    case 'grading':
      return expect(grader.debrief).toBeDefined()
    case 'comparison':
      return expect((await loadComparisons(root)).map(({ slug }) => slug)).toContain(prediction.slug)
    case 'gossip':
      await expectSuccess(`table --nodes ${prediction.nodes} --fanout ${prediction.fanout}`)
  }
})

it.each(['table 1.2 --reference', 'table 1.1 --reference --seed 2', 'table 1.1', 'compare --mine'])(
  "rejects `%s` in 1.1, because the UI's key would open another run",
  (command) => {
    expect(parsePrediction(`To find out, run \`npx workbench ${command}\`.`, '1.1')).toBeUndefined()
  },
)
