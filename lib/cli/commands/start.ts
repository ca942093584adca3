import { join } from 'node:path'
import { allTasks, loadTrack, type Track } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { createWorkspace, ensureWorkspace } from '../../course/workspace/create.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { formatPath } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { buildTrackEntries, defaultWorkspaceName, findLearner, locateWorkspace } from '../learner.ts'

export async function run({ options, context }: Invocation): Promise<number> {
  const root = findPackageRoot()
  const track = loadTrack(root)
  const workspace = openWorkspace(root, track, context)
  const learner = findLearner(context)
  if (!context.interactive) {
    const { renderTrack } = await import('../../ui/text/track-text.ts')
    context.print(
      ...renderTrack(track, buildTrackEntries(allTasks(track), learner), context.style),
      '',
      isIn(workspace),
    )
    return 0
  }
  const [{ runApp }, { createServices }] = await Promise.all([
    import('../../ui/terminal/app.ts'),
    import('../services.ts'),
  ])
  const { stdin, stdout, stderr } = process
  // What is to be said while the screens are up is said when they are left.
  const notices: string[] = []
  const services = createServices(
    { ...context, notify: (sentence) => notices.push(sentence) },
    track,
    workspace,
  )
  // The screens have to give the terminal back before anything else happens.
  context.releaseSignalHandlers()
  const exitCode = await runApp(services, {
    ...{ stdin, stdout, stderr, env: context.env, signals: process },
    inline: options.inline === true,
  })
  for (const notice of notices) context.notify(notice)
  return exitCode
}

/** The learner's workspace with whatever it lacks, or a new one. Says what it made. */
function openWorkspace(root: string, track: Track, { cwd, notify }: CliContext): Workspace {
  const source = { types: join(root, 'dist', 'types', 'gossip-workbench.d.ts') }
  const workspace = locateWorkspace(cwd)
  if (workspace === undefined) {
    const made = createWorkspace(join(cwd, defaultWorkspaceName), track, source)
    notify(madeWorkspace(made))
    return made
  }
  for (const file of ensureWorkspace(workspace, track, source)) notify(added(formatPath(file, cwd)))
  return workspace
}

const madeWorkspace = ({ folder }: Workspace) => `Made a workspace for your programs: ${folder}`
const added = (file: string) => `Added ${file}, which was missing.`
const isIn = ({ folder }: Workspace) => `Your programs are in ${folder}`
