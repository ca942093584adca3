// Where `start` may create a workspace, after `locateWorkspace` has found none.
import { accessSync, constants, existsSync, readdirSync, readlinkSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import {
  findOrigin,
  findPackagesFolder,
  getLinkPath,
  isOwnedByLearner,
  listPlaces,
  type Origin,
  readRecordedPlace,
} from './clone.ts'
import { withDiskErrors } from './disk-error.ts'
import { recognizeWorkspace } from './find.ts'
import { hasOurTsconfig, isUnclaimed } from './ownership.ts'
import { isFolder, isLink, listAncestors, resolveLinks } from './paths.ts'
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
  const previous = (origin.kind === 'clone' ? readRecordedPlace(origin.folder) : undefined) ?? linked
  if (previous !== undefined && !places.includes(previous)) {
    if (isFolder(previous) && isAvailable(previous, track)) return previous
    // It may only be on a drive that isn't mounted.
    throw new UserError(
      'workspace-gone',
      `Your workspace ${previous} is missing. Restore it, or start a new one with \`npx workbench start --workspace <folder>\`.`,
    )
  }
  // A clone that starts over keeps its place, and doesn't take another clone's workspace.
  const place = (previous === undefined ? places : [previous, ...places]).find((folder) => {
    if (!existsSync(folder)) return !isLink(folder) && isWritable(dirname(folder))
    return isOwnedByLearner(folder, origin.folder) && isWritable(folder) && isAvailable(folder, track)
  })
  if (place !== undefined) return place
  throw new UserError(
    'no-permission',
    "Can't create a workspace beside the clone or in your home folder, because neither can be written. " +
      'Choose a folder with `npx workbench start --workspace <folder>`.',
    3,
  )
}

/** Checks a folder that the learner chose, and returns its real path. */
export function checkChosenFolder(path: string, track: Track): string {
  const existing = listAncestors(path).find((ancestor) => existsSync(ancestor)) ?? path
  const folder = join(resolveLinks(existing), relative(existing, path))
  const origin = findOrigin(folder)
  const unsafe = origin.kind === 'clone' ? origin.folder : findPackagesFolder(folder)
  if (unsafe !== undefined)
    throw new UserError(
      'unsafe-folder',
      `Can't keep a workspace in ${folder}: Git or npm could delete it. Choose a folder outside ${unsafe}.`,
    )
  return requireAvailable(folder, track, 'Choose a new or empty folder.')
}

function requireAvailable(folder: string, track: Track, advice: string): string {
  if (isAvailable(folder, track)) return folder
  const problem = isFolder(folder) ? 'that folder already has other files' : "it isn't a folder"
  throw new UserError('folder-in-use', `Can't create a workspace in ${folder}: ${problem}. ${advice}`)
}

/** If a clone is mounted into a container, it may be the only folder that outlives the container. */
export function isMountPoint(folder: string): boolean {
  return statSync(folder).dev !== statSync(dirname(folder)).dev
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.R_OK | constants.W_OK)
    return true
  } catch {
    return false
  }
}
