import { resolve } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { locateWorkspace } from '../../../course/workspace/learner.ts'
import { resolveSubmission } from '../../../course/workspace/submission.ts'
import { isPlanFilePath, readPlanFile } from '../../../grading/playground/plan-file.ts'
import type { PlaygroundSetup } from '../../../ui/terminal/state/play.ts'
import { loadPlayground } from '../../terminal-ui/playground.ts'
import type { PlayInvocation } from './command.ts'

/** Its reference solution runs anti-entropy, which recovers from any fault and is slow enough to follow. */
const demoTask = '2.4'

export async function run(invocation: PlayInvocation): Promise<number> {
  const { context } = invocation
  const playground = await resolveSetup(invocation)
  if (!context.interactive)
    throw new UserError(
      'no-terminal',
      'The playground needs an interactive terminal. Run it without pipes or redirection, and with CI unset. To run a saved plan in a script, use `npx workbench replay`.',
    )
  const [{ runTerminalUi }, { createServices }] = await Promise.all([
    import('../../terminal-ui/run.ts'),
    import('../../terminal-ui/services.ts'),
  ])
  const workspace = locateWorkspace(context.cwd) ?? { folder: context.cwd }
  const shared = createServices(context, loadTrack(), workspace)
  // The playground needs no workspace, and records no progress.
  return runTerminalUi({ ...shared, watchRecord: () => () => {} }, context, { playground })
}

async function resolveSetup({ args: [name], options, context }: PlayInvocation): Promise<PlaygroundSetup> {
  const { file, nodes, seed, reference = false } = options
  if (name === undefined && file !== undefined)
    throw new UserError('no-task', '--file needs a task, as in: npx workbench play 1.1 --file a.js')
  const isPlanFile = name !== undefined && isPlanFilePath(name)
  if (isPlanFile && (nodes !== undefined || seed !== undefined))
    throw new UserError(
      'plan-conflict',
      'A plan file sets its own nodes and seed. Remove --nodes and --seed.',
    )
  const saved = isPlanFile ? await readPlanFile(resolve(context.cwd, name)) : undefined
  const task = resolveTask(saved?.task ?? name ?? demoTask, context)
  const hasProgram = file !== undefined || (name !== undefined && locateWorkspace(context.cwd) !== undefined)
  const setup = await loadPlayground(task, {
    ownFile: hasProgram ? resolveSubmission(task, file, context).file : undefined,
    isReference: reference,
    nodes,
    seed,
    run: saved && { plan: saved.plan, at: saved.plan.until },
  })
  return { ...setup, hasTraffic: name === undefined }
}
