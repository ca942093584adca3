/*
 * A workspace moves with one rename, and is never copied. So at every instant there is exactly one complete copy, and
 * open files and shells follow it. The new place is recorded before the rename, and the old path becomes a link after it.
 * If the process is killed in between, the next `start` finds the workspace by that record, and makes the link.
 */
import { accessSync, constants, lstatSync, readdirSync, renameSync, statSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { linkFolderTo } from './clone-link.ts'
import { getErrorCode, ignoreDiskError } from './disk-error.ts'
import { recognizeWorkspace } from './find.ts'
import { findLostReference, listLinksToRetarget, type Move, type Reference } from './outside-references.ts'
import { ensureFolder, isRealFolder } from './paths.ts'
import { cachePath, stateFolderName } from './workspace.ts'

export type MoveObstacle =
  | { kind: 'tracked' }
  | { kind: 'other-file-system' | 'unrecorded'; place: string }
  | ({ kind: 'lost-reference' } & Reference)
  | { kind: 'disk-error'; code: string; path: string }

export type MoveOutcome =
  | ({ kind: 'moved' } & Move)
  | { kind: 'blocked'; from: string; obstacle: MoveObstacle }
  /** Another `start` was faster. */
  | { kind: 'already-moved' }

/** Moves the real folder `from` to the first of `places` that works. `record` notes a place, and returns whether it could. */
export function moveWorkspace(
  from: string,
  places: string[],
  record: (place: string) => boolean,
): MoveOutcome {
  const obstacles: MoveObstacle[] = []
  for (const parent of new Set(places.map((place) => dirname(place)))) {
    const to = places.find((place) => dirname(place) === parent && isFree(place))
    if (to === undefined) continue
    // This comes after choosing `to`, so a `start` that lost the race never records a second place.
    if (!isRealFolder(from)) return { kind: 'already-moved' }
    const obstacle = tryMove({ from, to }, record)
    if (obstacle === undefined) return { kind: 'moved', from, to }
    if (!isRealFolder(from)) return { kind: 'already-moved' }
    // Another clone's `start` just took the place.
    if (!isFree(to)) return moveWorkspace(from, places, record)
    obstacles.push(obstacle)
  }
  const [obstacle] = obstacles
  return obstacle ? { kind: 'blocked', from, obstacle } : { kind: 'already-moved' }
}

function tryMove(move: Move, record: (place: string) => boolean): MoveObstacle | undefined {
  const { from, to } = move
  try {
    for (const folder of [dirname(to), dirname(from), from]) accessSync(folder, constants.W_OK)
    if (statSync(from).dev !== statSync(dirname(to)).dev) return { kind: 'other-file-system', place: to }
    const reference = findLostReference(move)
    if (reference) return { kind: 'lost-reference', ...reference }
    const links = listLinksToRetarget(move)
    if (!record(to)) return { kind: 'unrecorded', place: to }
    for (const link of links) retargetLink(from, link)
    renameSync(from, to)
  } catch (error) {
    const code = getErrorCode(error)
    if (code === undefined) throw error
    // Two mounts of one disk have the same device number.
    if (code === 'EXDEV') return { kind: 'other-file-system', place: to }
    return { kind: 'disk-error', code, path: (error as NodeJS.ErrnoException).path ?? to }
  }
  linkFolderTo(from, to)
  return undefined
}

function retargetLink(folder: string, { file, target }: Reference): void {
  const temporary = cachePath({ folder }, 'tmp', `${process.pid}-link`)
  ensureFolder(dirname(temporary))
  symlinkSync(target, temporary)
  renameSync(temporary, file)
}

const isFree = (path: string): boolean => ignoreDiskError(() => lstatSync(path)) === undefined

/** Searches below `folder`, without following links. Of `node_modules`, which is large, it checks only the top level. */
export function listWorkspacesIn(folder: string): string[] {
  const entries = ignoreDiskError(() => readdirSync(folder, { withFileTypes: true }))
  return (entries ?? [])
    .filter((entry) => entry.isDirectory() && !['.git', stateFolderName].includes(entry.name))
    .flatMap(({ name }) => {
      const path = join(folder, name)
      const workspace = recognizeWorkspace(path)
      if (workspace && !workspace.isShared) return [path]
      return folder.endsWith('node_modules') ? [] : listWorkspacesIn(path)
    })
}
