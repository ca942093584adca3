import { join } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import { allTasks, loadTrack, type Track } from '../../../course/track/load.ts'
import { requireTask } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { chooseNewFolder, locateStatelessWorkspace } from '../../../course/workspace/choose-folder.ts'
import {
  createWorkspace,
  ensureWorkspace,
  listBrokenLinks,
  updateStubs,
} from '../../../course/workspace/create.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { buildTrackEntries, findLearner } from '../../../course/workspace/learner.ts'
import { inspectLink } from '../../../course/workspace/link.ts'
import { declareLink, manifestPath } from '../../../course/workspace/npm-manifest.ts'
import { describeSharedWorkspace } from '../../../course/workspace/ownership.ts'
import { upgradeWorkspace } from '../../../course/workspace/upgrade.ts'
import type { Workspace } from '../../../course/workspace/workspace.ts'
import { formatPath, pluralize } from '../../../render/format/text.ts'
import type { CliContext } from '../../process/context.ts'
import { describeTerminalObstacles } from '../../process/terminal-obstacles.ts'
import type { StartInvocation } from './command.ts'

export async function run({ args: [name], options, context }: StartInvocation): Promise<number> {
  const root = findPackageRoot()
  const track = loadTrack(root)
  const task = name === undefined ? undefined : requireTask(track, name, context.cwd)
  const workspace = openWorkspace(root, track, context)
  for (const link of listBrokenLinks(workspace, track))
    context.notify(`Skipped ${formatPath(link, context.cwd)}: it's a symbolic link whose target is missing.`)
  if (workspace.isShared) context.notify(describeSharedWorkspace(workspace))
  else await setUpProject(workspace, root, context)
  const learner = findLearner(context)
  if (!context.interactive) {
    const { renderTrack } = await import('../../../render/print/track-text.ts')
    context.print(
      ...renderTrack(track, buildTrackEntries(allTasks(track), learner), context.style),
      '',
      `Your programs are in ${workspace.folder}`,
    )
    context.notify(`The interactive UI didn't open: ${describeTerminalObstacles(context.terminalObstacles)}`)
    if (task) context.notify(`Read the task: npx workbench show ${task.number}`)
    return 0
  }
  const [{ runTerminalUi }, { createServices }] = await Promise.all([
    import('../../tui-services/run.ts'),
    import('../../tui-services/services.ts'),
  ])
  // Hold notices until the terminal UI exits.
  const notices: string[] = []
  const services = createServices(
    { ...context, notify: (message) => notices.push(message) },
    track,
    workspace,
  )
  const exitCode = await runTerminalUi(services, context, { inline: options.inline === true, task })
  for (const notice of notices) context.notify(notice)
  return exitCode
}

/** Creates a workspace, or restores any files missing from the existing one. */
function openWorkspace(root: string, track: Track, { cwd, notify }: CliContext): Workspace {
  const source = { types: join(root, 'dist', 'types', 'gossip-workbench.d.ts') }
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) {
    const stateless = locateStatelessWorkspace(cwd, track)
    const created = createWorkspace(stateless?.folder ?? chooseNewFolder(cwd), track, source)
    notify(
      stateless === undefined
        ? `Created a workspace in ${created.folder}`
        : `Recreated the missing .workbench folder in ${created.folder}. Your programs are unchanged. ` +
            'Grade them again to recover your progress.',
    )
    return created
  }
  for (const file of ensureWorkspace(workspace, track, source))
    notify(`Added missing file ${formatPath(file, cwd)}.`)
  const updated = updateStubs(workspace, track)
  if (updated.length > 0) notify(`Updated ${pluralize(updated.length, 'stub')} that you haven't edited.`)
  return workspace
}

/**
 * Upgrades the workspace, and links it to this installation.
 * The course works without the link, so a failure is only a notice.
 */
async function setUpProject(workspace: Workspace, root: string, { cwd, notify }: CliContext): Promise<void> {
  try {
    upgradeWorkspace(workspace, root)
    if (inspectLink(workspace, root) === 'broken' && (await declareLink(workspace)))
      notify(
        `Added the workbench to the dependencies in ${formatPath(manifestPath(workspace), cwd)}. ` +
          'If you have a lockfile, run `npm install` there to update it.',
      )
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    notify(`Can't link the workspace to this installation. ${error.message}`)
  }
}
