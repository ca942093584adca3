import path from 'node:path'
import { type Power, powerOf } from '../../grade/power.ts'
import { UserError } from '../../protocol/user-error.ts'
import { allTasks, loadTrack } from '../../track/load.ts'
import { packageRoot } from '../../track/root.ts'
import { programsIn } from '../../track/solutions.ts'
import { simpleTable } from '../../view/simple-table.ts'
import type { Call } from '../command.ts'
import { openSandbox } from '../open-sandbox.ts'
import { checkProgramFile } from '../program-file.ts'
import { requireTask } from '../requested-task.ts'

const usualSeeds = 20

export async function run({ args: files, options, context }: Call): Promise<number> {
  const { cwd, now, say, print, signal, pen } = context
  const root = packageRoot()
  const track = loadTrack(root)
  if (files.length > 0 && options.task === undefined) throw new UserError('no-task', noTask)
  for (const file of files) checkProgramFile(path.resolve(cwd, file))
  const tasks = options.task === undefined ? allTasks(track) : [requireTask(track, options.task, cwd)]
  const { seeds = usualSeeds } = options
  const sandbox = openSandbox(context)
  const powers: Power[] = []
  for (const task of tasks) {
    const programs =
      files.length === 0 ? programsIn(task, 'mistakes') : files.map((file) => path.resolve(cwd, file))
    powers.push(
      ...(await powerOf(task, programs, {
        root,
        seeds,
        sandbox,
        now,
        onProgram: (one) => say(`Tried ${one}.`),
      })),
    )
    signal.throwIfAborted()
  }
  const passed = powers.some((power) => power.passed > 0)
  if (options.json) print(JSON.stringify(powers, null, 2))
  else print(...simpleTable({ head, rows: powers.map(row), align: ['left', 'left'] }, pen.width, pen.paint))
  return passed ? 1 : 0
}

const head = ['task', 'wrong program', 'passes', 'of all seeds at most', 'first with seed']

function row({ task, program, passed, passedWith, seeds, atMost }: Power): string[] {
  return [task, program, `${passed} of ${seeds}`, `${(100 * atMost).toFixed(1)} %`, `${passedWith[0] ?? ''}`]
}

const noTask = 'Say which task the programs are of, such as --task 1.1.'
