import { chmodSync, existsSync, lstatSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { getErrorCode, readIfExists, toDiskError } from './disk-error.ts'
import { linkCommands, linkFolder, linkName, linkScript, renderLinkPackage } from './link-package.ts'
import { defaultManifest, manifestPath, readDependency } from './npm-manifest.ts'
import { ensureFolder, isFolder, isLink, resolveLinks } from './paths.ts'
import type { Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

const isWindows = process.platform === 'win32'

/**
 * What `npx workbench` and the unit tests get in a workspace: the given `installation`, another copy that the learner
 * chose, or nothing reliable. Throws a UserError if package.json is unreadable or invalid.
 */
export function inspectLink(workspace: Workspace, installation: string): 'linked' | 'own-copy' | 'broken' {
  const folders = [workspace.folder, installedPath(workspace)].map(resolveLinks)
  if (folders.includes(resolveLinks(installation))) return 'linked'
  if (hasOwnCopy(workspace)) return 'own-copy'
  return readDependency(workspace) === 'link' && planRepairs(workspace, installation).length === 0
    ? 'linked'
    : 'broken'
}

/**
 * Writes the link package, and installs it as `npm install` would. Never changes an existing package.json, or a copy of
 * the workbench that the learner installed. Throws a UserError on failure.
 */
export function linkWorkspace(workspace: Workspace, installation: string): void {
  if (hasOwnCopy(workspace)) return
  try {
    const repairs = [...planRepairs(workspace, installation), ...planTools(workspace, installation)]
    if (repairs.length > 0) rejectSharedFolders(workspace)
    for (const repair of repairs) repair()
  } catch (error) {
    if (error instanceof UserError || getErrorCode(error) === undefined) throw error
    // File systems without symbolic links or modes report that with many different codes.
    throw toDiskError(error, workspace.folder) ?? new UserError('link-failed', String(error), 3)
  }
  // This comes last, because a package.json hides an enclosing clone from npx.
  if (readDependency(workspace) === 'no-manifest')
    writeUnlessLink(workspace, manifestPath(workspace), defaultManifest)
}

function writeUnlessLink(workspace: Workspace, path: string, text: string): void {
  if (isLink(path)) {
    const problem = existsSync(path) ? 'a symbolic link' : 'a symbolic link whose target is missing'
    throw new UserError('linked-file', `${path} is ${problem}. Remove the link to get a new file.`)
  }
  writeFileAtomic(workspace, path, text, { durable: false })
}

const installedPath = ({ folder }: Workspace) => join(folder, 'node_modules', linkName)

function hasOwnCopy(workspace: Workspace): boolean {
  return readDependency(workspace) === 'own-copy' || existsSync(join(installedPath(workspace), 'dist'))
}

/** Writing through a symbolic link would change another project. */
function rejectSharedFolders({ folder }: Workspace): void {
  for (const name of [
    dirname(linkFolder),
    linkFolder,
    `${linkFolder}/local`,
    'node_modules',
    'node_modules/.bin',
  ])
    if (lstatSync(join(folder, name), { throwIfNoEntry: false })?.isSymbolicLink())
      throw new UserError(
        'shared-folder',
        `${join(folder, name)} is a symbolic link. Replace it with a folder.`,
      )
}

type LinkRepair = () => void

function planRepairs(workspace: Workspace, installation: string): LinkRepair[] {
  const folder = resolveLinks(workspace.folder)
  const script = join(folder, linkFolder, linkScript)
  const files = Object.entries(renderLinkPackage(folder, resolveLinks(installation)))
  const fileRepairs = files.flatMap(([name, text]) =>
    planFile(workspace, join(folder, linkFolder, name), text),
  )
  if (hasWorkingCopy({ folder }, files)) return fileRepairs
  const planCommand = (path: string) =>
    isWindows
      ? [
          ...planFile(
            workspace,
            path,
            `#!/bin/sh\nexec node "$(dirname "$0")/../${linkName}/${linkScript}" "$@"\n`,
          ),
          ...planFile(workspace, `${path}.cmd`, `@node "%~dp0..\\${linkName}\\${linkScript}" %*\r\n`),
        ]
      : planSymlink(path, script)
  const commands = linkCommands
    .map((name) => join(folder, 'node_modules', '.bin', name))
    // npm's own shims for Windows are as good as ours.
    .filter((path) => !(isWindows && existsSync(`${path}.cmd`)))
  return [
    ...fileRepairs,
    ...planSymlink(installedPath({ folder }), dirname(script)),
    ...commands.flatMap(planCommand),
  ]
}

/** Lets npx run the installation's vitest and tsc, if it has them, until the learner installs their own. */
function planTools({ folder }: Workspace, installation: string): LinkRepair[] {
  return ['vitest', 'tsc'].flatMap((name) => {
    const path = join(resolveLinks(folder), 'node_modules', '.bin', name)
    const target = join(installation, 'node_modules', '.bin', name)
    return isWindows || existsSync(path) || !existsSync(target) ? [] : planSymlink(path, target)
  })
}

/** pnpm installs a copy of the package, with shell scripts as its commands. We replace them only if they're outdated. */
function hasWorkingCopy(workspace: Workspace, files: [name: string, text: string][]): boolean {
  const copy = resolveLinks(installedPath(workspace))
  if (copy === join(workspace.folder, linkFolder) || !isFolder(copy)) return false
  const runsCopy = (command: string) => {
    if (!existsSync(command)) return false
    const isExecutable = isWindows || (statSync(command).mode & 0o100) !== 0
    if (!isExecutable) return false
    const linksToCopy = resolveLinks(command) === join(copy, linkScript)
    return linksToCopy || readIfExists(command)?.includes(`/${linkName}/${linkScript}`)
  }
  return (
    files.every(([name, text]) => readIfExists(join(copy, name))?.toString() === text) &&
    linkCommands.every((name) => runsCopy(join(workspace.folder, 'node_modules', '.bin', name)))
  )
}

function planFile(workspace: Workspace, path: string, text: string): LinkRepair[] {
  const isExecutable = text.startsWith('#!') && !isWindows
  if (readIfExists(path)?.toString() === text && (!isExecutable || statSync(path).mode & 0o100)) return []
  const write = () => {
    writeUnlessLink(workspace, path, text)
    if (isExecutable) chmodSync(path, 0o755)
  }
  return [write]
}

function planSymlink(path: string, target: string): LinkRepair[] {
  if (resolveLinks(path) === target) return []
  const link = () => {
    ensureFolder(dirname(path))
    // An archive may have turned the link into a copy.
    rmSync(path, { recursive: true, force: true })
    try {
      symlinkSync(relative(dirname(path), target), path, 'junction')
    } catch (error) {
      // Another process may have just created it.
      if (getErrorCode(error) !== 'EEXIST') throw error
    }
  }
  return [link]
}
