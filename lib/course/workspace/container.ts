// If a clone is mounted into a container, no other folder is known to outlive the container. The workspace then goes in the clone.
import { appendFileSync, existsSync, statfsSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { readIfExists, withDiskErrors } from './disk-error.ts'
import { isTracked } from './git.ts'
import { ensureFolder, isFolder } from './paths.ts'
import { defaultWorkspaceName, statePath } from './workspace.ts'

/** The magic numbers that Linux's statfs(2) reports. */
const temporaryTypes = { overlay: 0x794c7630, aufs: 0x61756673, tmpfs: 0x01021994, ramfs: 0x858458f6 }
/** Docker and Podman can keep a container's own files on these too, but so can an ordinary machine. */
const storageDriverTypes = { btrfs: 0x9123683e, zfs: 0x2fc12fc1, fuse: 0x65735546 }

/** Whether `folder` would disappear with the container that `clone` is mounted into. */
export function isLostWithContainer(folder: string, clone: string): boolean {
  const { dev } = statSync(folder)
  if (process.platform !== 'linux' || dev === statSync(clone).dev) return false
  const { type } = statfsSync(folder)
  if (Object.values(temporaryTypes).includes(type)) return true
  const isContainerRoot = dev === statSync('/').dev && ['/.dockerenv', '/run/.containerenv'].some(existsSync)
  return isContainerRoot && Object.values(storageDriverTypes).includes(type)
}

export function isMountedInContainer(clone: string): boolean {
  return isLostWithContainer(dirname(clone), clone)
}

/** The host sees the same clone unmounted, so only this file tells it that the workspace's place is deliberate. */
const getPinPath = (folder: string): string => statePath({ folder }, 'keep-here.txt')

export const isPinned = (folder: string): boolean => existsSync(getPinPath(folder))

export function pinWorkspace(folder: string): void {
  createFile(
    getPinPath(folder),
    'This place was chosen in a container, so `start` leaves the workspace here.\n',
  )
}

/** Pins a workspace in a clone, and hides it from the clone's Git commands. Git itself may be missing in a container. */
export function keepInClone(folder: string, clone: string): void {
  pinWorkspace(folder)
  if (isTracked({ folder: clone }, folder)) return
  // `git clean -fdx` skips a folder that is a repository of its own. These are the parts that Git requires of one.
  // It's bare until the learner runs `git init`, or else `git clean` in the workspace would delete every program.
  const repository = join(folder, '.git')
  if (!existsSync(repository)) {
    for (const name of ['objects', 'refs']) withDiskErrors(folder, () => ensureFolder(join(repository, name)))
    createFile(join(repository, 'config'), '[core]\n\trepositoryformatversion = 0\n\tbare = true\n')
    createFile(join(repository, 'HEAD'), 'ref: refs/heads/main\n')
  }
  // The clone's .gitignore already has the default name.
  if (folder === join(clone, defaultWorkspaceName) || !isFolder(join(clone, '.git'))) return
  const exclude = join(clone, '.git', 'info', 'exclude')
  const rule = `\n/${relative(clone, folder).replace(/[\\*?[]/g, '\\$&')}/\n`
  if (readIfExists(exclude)?.includes(rule)) return
  withDiskErrors(exclude, () => {
    ensureFolder(dirname(exclude))
    appendFileSync(exclude, rule)
  })
}

function createFile(path: string, text: string): void {
  if (!existsSync(path)) withDiskErrors(path, () => writeFileSync(path, text))
}
