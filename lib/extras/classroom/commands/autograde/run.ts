import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { UserError } from '../../../../common/user-error.ts'
import { loadTrack } from '../../../../course/track/load.ts'
import { requireTask } from '../../../../course/track/resolve-task.ts'
import { withDiskErrors } from '../../../../course/workspace/disk-error.ts'
import { formatPath, sanitize } from '../../../../render/format/text.ts'
import { parsePoints } from '../../gradebook/gradebook.ts'
import { selectResult } from '../../gradebook/policy.ts'
import { scoreTask, type TaskScore } from '../../gradebook/task-scores.ts'
import { listLearners } from '../../intake/learners.ts'
import { ReportFolder } from '../../report-folder.ts'
import { renderMatches } from '../../text/gradescope.ts'
import { createTempFolder, gradeIntoReport } from '../class/grade-folder.ts'
import type { AutogradeInvocation } from './command.ts'
import { listResultFiles } from './result-files.ts'

export async function run(invocation: AutogradeInvocation): Promise<number> {
  const { options, context } = invocation
  // If the tasks were inferred, a learner could lower the maximum score by leaving one out.
  if (options.platform === undefined || options.tasks === undefined)
    throw new UserError(
      'autograde-options',
      'Specify the platform and the tasks, as in --for gradescope --task 1.1.',
    )
  const points = parsePoints(options.points ?? [], (name) => requireTask(loadTrack(), name, context.cwd))
  const files = listResultFiles(options.platform, points, context.env)
  const output = resolve(context.cwd, options.output ?? '.')
  withDiskErrors(output, () => {
    // The folder may be the learner's checkout, with a forged result or a symlink under one of these names.
    for (const { name } of files) rmSync(join(output, name), { recursive: true, force: true })
  })
  const scores = await scoreSubmission(invocation)
  withDiskErrors(output, () => mkdirSync(output, { recursive: true }))
  for (const { name, render } of files) {
    const file = join(output, name)
    withDiskErrors(file, () => writeFileSync(file, render(scores), { flag: 'wx' }))
    context.print(`Wrote ${formatPath(file, context.cwd)}`)
  }
  // On Classroom 50, the learner can read the output.
  if (options.platform === 'gradescope') for (const line of renderMatches(scores)) context.print(line)
  return 0
}

/** Throws a UserError if the machine failed or lacks Go or a module, so that the platform reports an error instead of recording a 0. */
async function scoreSubmission(invocation: AutogradeInvocation): Promise<TaskScore[]> {
  const report = new ReportFolder(createTempFolder(invocation.context))
  const { manifest } = await gradeIntoReport(invocation, report, 'submission')
  return listLearners(manifest).flatMap((learner) => {
    const history = report.readHistory(learner, manifest)
    return manifest.tasks.map((task) => {
      const record = selectResult(learner, task, history)
      if (record.outcome.kind === 'broke' || record.outcome.kind === 'needs-go')
        throw new UserError('not-graded', sanitize(record.outcome.why), 3)
      return scoreTask(record, task)
    })
  })
}
