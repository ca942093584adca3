import { loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import type { Task } from '../../lib/course/track/task.ts'
import solution from '../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import type { ProgramMain } from './in-process-program.ts'
import { createInProcessSandbox } from './in-process-sandbox.ts'

export const [task] = loadTrack(findPackageRoot()).tasks as [Task, ...Task[]]

/** Options for grading `main` in this process, as if it were a learner's file. */
export function createGradeOptions(main: ProgramMain) {
  const referenceFile = solutionFile(task)
  const file = referenceFile.replace('solution.ts', 'mistakes/never-forwards.ts')
  const sandbox = createInProcessSandbox({ [file]: main, [referenceFile]: solution })
  return { task, file, seed: 1, sandbox, now: () => 0 }
}
