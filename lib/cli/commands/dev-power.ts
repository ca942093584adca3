import path from 'node:path'
import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { listPrograms } from '../../course/track/solutions.ts'
import { type DetectionPower, measureDetectionPower } from '../../grading/grade/detection-power.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderTable } from '../../ui/text/simple-table.ts'
import type { Invocation } from '../command.ts'
import { openSandbox } from '../open-sandbox.ts'
import { checkProgramFile } from '../program-file.ts'
import { requireTask } from '../resolve-task.ts'

const usualSeeds = 20

export async function run({ args: files, options, context }: Invocation): Promise<number> {
  const { cwd, now, notify, print, signal, style } = context
  const root = findPackageRoot()
  const track = loadTrack(root)
  if (files.length > 0 && options.task === undefined) throw new UserError('no-task', noTask)
  for (const file of files) checkProgramFile(path.resolve(cwd, file))
  const tasks = options.task === undefined ? allTasks(track) : [requireTask(track, options.task, cwd)]
  const { seeds = usualSeeds } = options
  const sandbox = openSandbox(context)
  const powers: DetectionPower[] = []
  for (const task of tasks) {
    const programs =
      files.length === 0 ? listPrograms(task, 'mistakes') : files.map((file) => path.resolve(cwd, file))
    powers.push(
      ...(await measureDetectionPower(task, programs, {
        root,
        seeds,
        sandbox,
        now,
        onProgram: (one) => notify(`Tried ${one}.`),
      })),
    )
    signal.throwIfAborted()
  }
  const passed = powers.some((power) => power.passed > 0)
  if (options.json) print(JSON.stringify(powers, null, 2))
  else
    print(...renderTable({ head, rows: powers.map(row), align: ['left', 'left'] }, style.width, style.paint))
  return passed ? 1 : 0
}

const head = ['task', 'wrong program', 'passes', 'of all seeds at most', 'first with seed']

function row({ task, program, passed, passedWith, seeds, atMost }: DetectionPower): string[] {
  return [task, program, `${passed} of ${seeds}`, `${(100 * atMost).toFixed(1)} %`, `${passedWith[0] ?? ''}`]
}

const noTask = 'Say which task the programs are of, such as --task 1.1.'
