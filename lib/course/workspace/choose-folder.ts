// Where `start` may create or keep a workspace.
import { accessSync, constants, existsSync, readdirSync, readlinkSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { UserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import {
  findOrigin,
  findPackagesFolder,
  getDefaultPlace,
  getLinkPath,
  isOwnedByLearner,
  listPlaces,
  listPlacesOutside,
  type Origin,
} from './clone.ts'
import { isLostWithContainer, isMountedInContainer, isPinned } from './container.ts'
import { withDiskErrors } from './disk-error.ts'
import { findOwningClone, recognizeWorkspace } from './find.ts'
import { hasOurTsconfig, isUnclaimed } from './ownership.ts'
import { isFolder, isInside, isLink, listAncestors, resolveLinks } from './paths.ts'
import { listRecordedPlaces } from './place-record.ts'
import { defaultWorkspaceName, stateFolderName, taskFilePath, type Workspace } from './workspace.ts'

/** Recognizes a workspace whose `.workbench/` was deleted, by its task files. */
export function locateStatelessWorkspace(cwd: string, track: Track): Workspace | undefined {
  const ancestors = listAncestors(cwd)
  const origin = findOrigin(cwd)
  const near = [cwd, join(cwd, defaultWorkspaceName), getLinkPath(origin)]
  const folder = [...ancestors, ...near].find((folder) => {
    const programs = listPrograms(folder, track)
    if (programs.length === 0 || !isUnclaimed(folder)) return false
    // A stray copy of a program doesn't make a distant parent, such as Downloads, ours.
    const isNear = near.includes(folder) || programs.some((file) => ancestors.includes(dirname(file)))
    return isNear || hasOurTsconfig(folder)
  })
  return folder === undefined ? undefined : { folder }
}

export function listPrograms(folder: string, track: Track): string[] {
  return allTasks(track)
    .map((task) => taskFilePath({ folder }, task))
    .filter((file) => existsSync(file))
}

/** A folder still counts as empty with these. An interrupted `start` may have left an empty state folder. */
const ignoredEntries = [stateFolderName, '.git', '.DS_Store', 'Thumbs.db', 'desktop.ini', 'lost+found']

/** Whether `folder` is missing, empty, or a workspace with or without its state. */
function isAvailable(folder: string, track: Track): boolean {
  if (!isFolder(folder)) return !existsSync(folder) && !isLink(folder)
  const entries = withDiskErrors(folder, () => readdirSync(folder))
  const isOurs =
    entries.every((name) => ignoredEntries.includes(name)) || listPrograms(folder, track).length > 0
  // Another `start` may have just created the workspace, so that check comes last.
  return (isOurs && isUnclaimed(folder)) || recognizeWorkspace(folder) !== undefined
}

/** Returns the folder for a new workspace. Throws a UserError if there is none. */
export function chooseNewFolder(origin: Origin, track: Track): string {
  const link = getLinkPath(origin)
  const linked = isLink(link) ? resolve(origin.folder, readlinkSync(link)) : undefined
  if (origin.kind === 'folder' && (linked === undefined || isFolder(link)))
    return requireAvailable(link, track, 'Rename it, or run `npx workbench start` in another folder.')
  const places = origin.kind === 'clone' ? listPlaces(origin) : []
  const recorded = origin.kind === 'clone' ? listRecordedPlaces(origin.folder)[0] : undefined
  const previous = recorded?.original ?? linked
  // A workspace that was in the clone can't be on a drive that isn't mounted. Any other may be.
  if (previous !== undefined && recorded?.neighbor !== link && !places.includes(previous)) {
    if (isFolder(previous) && isAvailable(previous, track)) return previous
    throw new UserError(
      'workspace-gone',
      `Your workspace ${previous} is missing. ${adviseOnMissing(previous, origin)}`,
    )
  }
  // A clone that starts over keeps its place, and doesn't take another clone's workspace.
  const place = [...places.filter((folder) => folder === previous), ...places].find((folder) => {
    if (!existsSync(folder)) return (folder === link || !isLink(folder)) && isWritable(dirname(folder))
    return isOwnedByLearner(folder, origin.folder) && isWritable(folder) && isAvailable(folder, track)
  })
  if (place !== undefined) return place
  throw new UserError(
    'no-permission',
    `Can't create a workspace in ${[...new Set(places.map(dirname))].join(' or ')}, which can't be written. ` +
      'Choose a folder with `npx workbench start --workspace <folder>`.',
    3,
  )
}

function adviseOnMissing(missing: string, origin: Origin): string {
  const start = (folder: string): string => `\`npx workbench start --workspace ${folder}\``
  if (origin.kind === 'clone' && isMountedInContainer(origin.folder) && !isInside(missing, origin.folder))
    return `If it's on the host, mount it too. Or start a new one in the clone with ${start(quoteForShell(getLinkPath(origin)))}.`
  const neighbor = getDefaultPlace(origin.folder)
  return origin.kind === 'clone' && recognizeWorkspace(neighbor)
    ? `Restore it, or use the one beside the clone with ${start(quoteForShell(neighbor))}.`
    : `Restore it, or start a new one with ${start('<folder>')}.`
}

/** The build, the course or Git would read or replace a workspace in these folders of a clone. */
const reservedFolders = ['.git', 'bin', 'dist', 'exercises', 'lib', 'solutions', 'test']

/** Checks a folder that the learner chose, and returns its real path. */
export function checkChosenFolder(path: string, track: Track): string {
  const existing = listAncestors(path).find((ancestor) => existsSync(ancestor)) ?? path
  const folder = join(resolveLinks(existing), relative(existing, path))
  const origin = findOrigin(folder)
  const unsafe = findUnsafeParent(folder, origin)
  if (unsafe !== undefined)
    throw new UserError(
      'unsafe-folder',
      `Can't keep a workspace in ${folder}: Git or npm could delete it. Choose a folder outside ${unsafe}.`,
    )
  // The clone's own link leads nowhere, and gives way.
  if (origin.kind === 'clone' && folder === getLinkPath(origin) && !existsSync(folder)) return folder
  return requireAvailable(folder, track, 'Choose a new or empty folder.')
}

function findUnsafeParent(folder: string, origin: Origin): string | undefined {
  if (origin.kind === 'folder') return findPackagesFolder(folder)
  if (!isMountedInContainer(origin.folder) && !isPinned(folder)) return origin.folder
  const [top = ''] = relative(origin.folder, folder).split(sep)
  return reservedFolders.includes(top) ? join(origin.folder, top) : findPackagesFolder(folder)
}

function requireAvailable(folder: string, track: Track, advice: string): string {
  if (isAvailable(folder, track)) return folder
  const problem = isFolder(folder) ? 'that folder already has other files' : "it isn't a folder"
  throw new UserError('folder-in-use', `Can't create a workspace in ${folder}: ${problem}. ${advice}`)
}

/** Throws a UserError if the workspace would be lost with a container, unless the learner chose its place. */
export function assertOutlivesContainer(workspace: Workspace, cwd: string): void {
  const clone = findOwningClone(workspace, cwd)?.folder
  const folder = resolveLinks(workspace.folder)
  if (clone === undefined || !isMountedInContainer(clone) || !isLostWithContainer(folder, clone)) return
  if (isPinned(folder) || !listPlacesOutside(clone).includes(folder)) return
  // The learner runs the move, because a copy to another file system can stop halfway.
  const move = `rm -f ${defaultWorkspaceName} && mv ${quoteForShell(folder)} ${defaultWorkspaceName}`
  const lines = [
    `Your workspace ${folder} will be deleted with this container. Move it into the clone, which is mounted:`,
    `  cd ${quoteForShell(clone)} && ${move} && npx workbench start`,
    `If you know that its folder lasts, run \`npx workbench start --workspace ${quoteForShell(folder)}\` instead.`,
  ]
  throw new UserError('unsafe-place', lines.join('\n'), 3)
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.R_OK | constants.W_OK)
    return true
  } catch {
    return false
  }
}
