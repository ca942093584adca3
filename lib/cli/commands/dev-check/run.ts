import { existsSync } from 'node:fs'
import { setFlagsFromString } from 'node:v8'
import { runDevCheck } from '../../../authoring/audit/dev-check.ts'
import { UserError } from '../../../common/user-error.ts'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { requireTasks } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { renderDevCheck } from '../../../render/print/dev-check-text.ts'
import { graderFile } from '../../../rules/grader/load-grader.ts'
import { jitFlags } from '../../../runtime/sandbox/jit-flags.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { DevCheckInvocation } from './command.ts'

export async function run({ options, context }: DevCheckInvocation): Promise<number> {
  const { cwd, now, notify, print, signal } = context
  const root = findPackageRoot()
  const track = loadTrack(root)
  const tasks = options.task === undefined ? allTasks(track) : requireTasks(track, options.task, cwd)
  const { seeds = 3 } = options
  const unbuilt = tasks.find((task) => !existsSync(graderFile(root, task)))
  if (unbuilt !== undefined)
    throw new UserError(
      'not-built',
      `The grader for task ${unbuilt.number} isn't built. Run \`npm run build\` whenever you change a grader.`,
    )
  setFlagsFromString(jitFlags.join(' '))
  const report = await runDevCheck({
    root,
    sandbox: openSandbox(context),
    track,
    tasks,
    seeds,
    maxVariants: options.sample ? 1 : Infinity,
    now,
    onProgram: (program) => notify(`Graded ${program}.`),
  })
  signal.throwIfAborted()
  if (options.json) context.printJson(report)
  else print(...renderDevCheck(report, root, context.style))
  return report.ok ? 0 : 1
}
