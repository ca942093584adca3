import { existsSync } from 'node:fs'
import { languageNames } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { requireTask } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { chooseLanguage } from '../../../course/workspace/choose-language.ts'
import { listBrokenLinks } from '../../../course/workspace/create.ts'
import { findUnfinishedTask } from '../../../course/workspace/current-task.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { assertGoInstalled } from '../../../course/workspace/go-module.ts'
import { buildTrackEntries, findLearner } from '../../../course/workspace/learner.ts'
import { inspectLink } from '../../../course/workspace/link.ts'
import { declareLink, manifestPath } from '../../../course/workspace/npm-manifest.ts'
import { resolveLinks } from '../../../course/workspace/paths.ts'
import { setUpWorkspace } from '../../../course/workspace/set-up.ts'
import { describeSharedWorkspace } from '../../../course/workspace/upgrade.ts'
import type { Workspace } from '../../../course/workspace/workspace.ts'
import { formatPath } from '../../../render/format/text.ts'
import type { RaceCheckService } from '../../../tui/kit/store/race-check.ts'
import type { CliContext } from '../../process/context.ts'
import { describeTerminalObstacles } from '../../process/terminal-obstacles.ts'
import type { StartInvocation } from './command.ts'
import { openWorkspace } from './open-workspace.ts'

/** `checkRaces` comes from the extra that wraps this command. */
export async function run(
  { args: [name], options, context }: StartInvocation,
  checkRaces?: RaceCheckService,
): Promise<number> {
  const track = loadTrack()
  const task = name === undefined ? undefined : requireTask(track, name, context.cwd)
  if (options.lang === 'go') assertGoInstalled()
  const workspace = openWorkspace(track, options.workspace, context)
  // Without a link, the current folder may have moved away, or may lead to another workspace.
  if (!existsSync(context.cwd) || locateWorkspace(context.cwd)?.folder !== workspace.folder)
    context.cwd = workspace.folder
  for (const link of listBrokenLinks(workspace, track))
    context.notify(`Skipped ${formatPath(link, context.cwd)}: it's a symbolic link whose target is missing.`)
  if (workspace.isShared) context.notify(describeSharedWorkspace(workspace))
  else setUpProject(workspace, context)
  if (options.lang) {
    const chosen = task ?? findUnfinishedTask(track, workspace)
    const file = chooseLanguage(workspace, chosen, options.lang, context.date())
    context.notify(
      `Your program for ${chosen.number} is ${formatPath(file, context.cwd)}. New tasks will use ${languageNames[options.lang]} too.`,
    )
  }
  const learner = findLearner(context)
  if (!context.interactive) {
    const { renderTrack } = await import('../../../render/print/track-text.ts')
    context.print(
      ...renderTrack(track, buildTrackEntries(allTasks(track), learner), context.style),
      '',
      `Your programs are in ${resolveLinks(workspace.folder)}`,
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
  const exitCode = await runTerminalUi({ ...services, checkRaces }, context, {
    inline: options.inline === true,
    task,
  })
  for (const notice of notices) context.notify(notice)
  return exitCode
}

/**
 * Sets the workspace up for Git and npm, and links it to this installation.
 * The course works without the link, so a failure is only a notice.
 */
function setUpProject(workspace: Workspace, { cwd, notify }: CliContext): void {
  const root = findPackageRoot()
  try {
    setUpWorkspace(workspace, root)
    if (inspectLink(workspace, root) === 'broken' && declareLink(workspace))
      notify(
        `Added the workbench to the dependencies in ${formatPath(manifestPath(workspace), cwd)}. ` +
          'If you have a lockfile, run `npm install` there to update it.',
      )
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    notify(`Can't link the workspace to this installation. ${error.message}`)
  }
}
