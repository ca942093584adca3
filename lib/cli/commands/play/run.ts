import { resolve } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { resolveSubmission } from '../../../course/workspace/submission.ts'
import { requireChallenge } from '../../../playground/challenges/prepare.ts'
import { isPlanFilePath, readPlanFile } from '../../../playground/play/plan-file.ts'
import { loadGrader } from '../../../rules/grader/load-grader.ts'
import type { PlaygroundServices, PlaygroundSetup } from '../../../tui/kit/store/playground-services.ts'
import { withStatus } from '../../printing/with-status.ts'
import { describeTerminalObstacles } from '../../process/terminal-obstacles.ts'
import { loadPlayground } from '../../tui-services/playground.ts'
import type { PlayInvocation } from './command.ts'

/**
 * The task that the playground demonstrates.
 * Its reference solution runs anti-entropy, which recovers from any fault and is slow enough to follow.
 */
const demoTask = '2.4'

export async function run(invocation: PlayInvocation): Promise<number> {
  const { context } = invocation
  const load = await (invocation.options.challenge ? resolveChallenge : resolveSetup)(invocation)
  if (!context.interactive)
    throw new UserError(
      'no-terminal',
      `The playground needs an interactive terminal: ${describeTerminalObstacles(context.terminalObstacles)} ` +
        'To run a saved plan in a script, use `npx workbench replay`.',
    )
  const [{ runTerminalUi }, { createScreenServices }] = await Promise.all([
    import('../../tui-services/run.ts'),
    import('../../tui-services/services.ts'),
  ])
  const workspace = locateWorkspace(context.cwd)
  const shared = createScreenServices(context, workspace)
  // The playground needs no workspace. Without one, a win isn't recorded.
  const services = workspace ? shared.playground : { ...shared.playground, recordWin() {} }
  const playground = await load(services)
  return runTerminalUi({ ...shared, playground: services }, context, { playground })
}

/** The arguments are checked before the terminal is, and a challenge's search runs after both. */
type SetupLoader = (services: PlaygroundServices) => PlaygroundSetup | Promise<PlaygroundSetup>

async function resolveChallenge({ args: [name], options, context }: PlayInvocation): Promise<SetupLoader> {
  const { challenge, file, reference = false } = options
  if (name === undefined || isPlanFilePath(name))
    throw new UserError(
      'no-task',
      '--challenge must follow a task, as in: npx workbench play 1.2 --challenge',
    )
  const task = resolveTask(name, context)
  const grader = await loadGrader(findPackageRoot(), task)
  const { slug, program } = requireChallenge(task, grader, challenge === true ? undefined : challenge)
  if (program !== undefined && file !== undefined)
    throw new UserError('challenge-program', `The challenge "${slug}" has its own program. Remove --file.`)
  const ownFile = file === undefined ? undefined : resolveSubmission(task, file, context).file
  return (services) =>
    withStatus(context, { activity: 'searching', status: 'Looking for a way to break the program' }, () =>
      services.loadChallenge(task, { slug, ownFile, isReference: reference, signal: context.signal }),
    )
}

async function resolveSetup({ args: [name], options, context }: PlayInvocation): Promise<SetupLoader> {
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
  return () => setup
}
