import path from 'node:path'
import { type DetectionPower, measureDetectionPower } from '../../../authoring/audit/detection-power.ts'
import { formatPortion } from '../../../common/format.ts'
import { UserError } from '../../../common/user-error.ts'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { requireTasks } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { listPrograms } from '../../../course/track/solutions.ts'
import { checkProgramFile } from '../../../course/workspace/program-file.ts'
import { renderTable } from '../../../render/format/simple-table.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { DevPowerInvocation } from './command.ts'

export async function run({ args: files, options, context }: DevPowerInvocation): Promise<number> {
  const { cwd, now, notify, print, signal, style } = context
  const root = findPackageRoot()
  const track = loadTrack(root)
  if (files.length > 0 && options.task === undefined)
    throw new UserError('no-task', 'Specify the task for these files, such as --task 1.1.')
  for (const file of files) checkProgramFile(path.resolve(cwd, file))
  const tasks = options.task === undefined ? allTasks(track) : requireTasks(track, options.task, cwd)
  const { seeds = 20 } = options
  const onProgram = (program: string) => notify(`Graded ${program}.`)
  const sandbox = openSandbox(context)
  const results: DetectionPower[] = []
  for (const task of tasks) {
    const programs =
      files.length === 0 ? listPrograms(task, 'mistakes') : files.map((file) => path.resolve(cwd, file))
    results.push(...(await measureDetectionPower(task, programs, { root, seeds, sandbox, now, onProgram })))
    signal.throwIfAborted()
  }
  const anyPassed = results.some((result) => result.passed > 0)
  if (options.json) context.printJson(results)
  else
    print(
      ...renderTable({ head, rows: results.map(toRow), align: ['left', 'left'] }, style.width, style.paint),
    )
  return anyPassed ? 1 : 0
}

const head = ['task', 'buggy program', 'passes', 'upper bound', 'first passing seed']

function toRow({ task, program, passed, passingSeeds, seeds, passRateUpperBound }: DetectionPower): string[] {
  return [
    task,
    program,
    `${passed} of ${seeds}`,
    `${formatPortion(100 * passRateUpperBound, 100, 1)} %`,
    `${passingSeeds[0] ?? ''}`,
  ]
}
