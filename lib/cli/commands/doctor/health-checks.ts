import { existsSync, readlinkSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { catchUserError, ignoreUserError, UserError } from '../../../common/user-error.ts'
import { adviseRestore } from '../../../course/installation/advice.ts'
import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { solutionFile } from '../../../course/track/solutions.ts'
import {
  assertOutlivesContainer,
  chooseNewFolder,
  locateStatelessWorkspace,
} from '../../../course/workspace/choose-folder.ts'
import { findOrigin, getDefaultPlace, getLinkPath, type Origin } from '../../../course/workspace/clone.ts'
import { canLinkRelatively } from '../../../course/workspace/clone-link.ts'
import { isPinned } from '../../../course/workspace/container.ts'
import { findTaskLanguage } from '../../../course/workspace/current-program.ts'
import { findEditor, noEditorMessage } from '../../../course/workspace/editor.ts'
import { findOwningClone, locateWorkspace } from '../../../course/workspace/find.ts'
import { assertGoInstalled } from '../../../course/workspace/go-module.ts'
import {
  findJournalDamage,
  type JournalDamage,
  journalPath,
  localPassesPath,
} from '../../../course/workspace/journal.ts'
import { noWorkspaceMessage } from '../../../course/workspace/learner.ts'
import { inspectLink } from '../../../course/workspace/link.ts'
import { isFolder, isInside, resolveLinks } from '../../../course/workspace/paths.ts'
import { probeSaving } from '../../../course/workspace/probe-saving.ts'
import { describeSharedWorkspace } from '../../../course/workspace/upgrade.ts'
import { statePath } from '../../../course/workspace/workspace.ts'
import type { Sandbox } from '../../../runtime/sandbox/sandbox.ts'
import type { RunEnd } from '../../../simulator/trace/event.ts'
import { findCompiler } from '../../../submission/compiler/run-compiler.ts'

/** The result of one `workbench doctor` check. A `note` is informational and doesn't count as a failure. */
export type HealthStatus = { kind: 'ok' | 'note' | 'error'; text: string }

export function checkInstallation(extraFiles: string[] = []): HealthStatus {
  const dist = join(findPackageRoot(), 'dist')
  const required = [
    'runner.cjs',
    'sandbox-packages.json',
    ...extraFiles,
    'evaluate-formula.js',
    'fanout-worker.js',
    join('types', 'gossip-workbench.d.ts'),
  ]
  const missing = required.find((file) => !existsSync(join(dist, file)))
  return missing === undefined
    ? { kind: 'ok', text: `The installation in ${findPackageRoot()} is complete.` }
    : {
        kind: 'error',
        text: `${join(dist, missing)} is missing. ${adviseRestore(findPackageRoot(), 'build')}`,
      }
}

export async function checkSandbox(open: () => Sandbox, now: () => number): Promise<HealthStatus> {
  const startedAt = now()
  try {
    const end = await runReferenceSolution(open())
    return end.kind === 'finished'
      ? { kind: 'ok', text: `Built and ran a program in the sandbox in ${Math.round(now() - startedAt)} ms.` }
      : { kind: 'error', text: `The sandbox can't run programs: ${JSON.stringify(end)}` }
  } catch (error) {
    return { kind: 'error', text: `The sandbox can't run programs: ${String(error)}` }
  }
}

async function runReferenceSolution(sandbox: Sandbox): Promise<RunEnd> {
  const root = findPackageRoot()
  const [{ bundleProgram }, { loadGrader }, { buildSeededPlan }] = await Promise.all([
    import('../../../runtime/kinds/bundle.ts'),
    import('../../../rules/grader/load-grader.ts'),
    import('../../../rules/grader/planned-runs.ts'),
  ])
  const [task] = loadTrack(root).tasks
  if (task === undefined) throw new Error('no tasks found')
  const bundled = await bundleProgram(solutionFile(task))
  if (bundled.kind === 'build-error') throw new Error(bundled.error.message)
  const [scenario] = (await loadGrader(root, task)).scenarios
  if (scenario === undefined) throw new Error(`task ${task.number} has no scenario`)
  const ends: RunEnd[] = []
  await sandbox.run(bundled.bundle, [buildSeededPlan(scenario, 1)], ({ end }) => ends.push(end))
  const [end] = ends
  if (end === undefined) throw new Error('the sandbox returned no trace')
  return end
}

/** Returns undefined unless a task's current program is in Go. */
export function checkGo(cwd: string): HealthStatus | undefined {
  const workspace = ignoreUserError(() => locateWorkspace(cwd))
  if (!allTasks(loadTrack()).some((task) => findTaskLanguage(workspace, task) === 'go')) return undefined
  const error = catchUserError(assertGoInstalled)
  return error ? { kind: 'error', text: error.message } : { kind: 'ok', text: 'Go is installed.' }
}

export function checkWorkspace(cwd: string): HealthStatus {
  try {
    const workspace = locateWorkspace(cwd)
    if (workspace === undefined) return checkMissingWorkspace(cwd)
    assertOutlivesContainer(workspace, cwd)
    probeSaving(workspace)
    for (const file of [journalPath(workspace), localPassesPath(workspace)]) {
      const damage = findJournalDamage(file)
      if (damage !== undefined) return { kind: 'error', text: describeDamage(damage, file) }
    }
    return { kind: 'ok', text: `The workspace ${resolveLinks(workspace.folder)} can save your progress.` }
  } catch (error) {
    if (error instanceof UserError) return { kind: 'error', text: error.message }
    throw error
  }
}

/** How the workspace and its clone are joined. Returns nothing for a workspace without a clone. */
export function checkClone(cwd: string): HealthStatus[] {
  const workspace = ignoreUserError(() => locateWorkspace(cwd))
  const clone = workspace && findOwningClone(workspace, cwd)
  if (workspace === undefined || clone === undefined) return []
  const folder = resolveLinks(workspace.folder)
  const neighbor = resolveLinks(getDefaultPlace(clone.folder))
  const status = isInside(folder, clone.folder)
    ? checkInnerWorkspace(folder, clone)
    : checkCloneLink(folder, clone)
  if (neighbor === folder || !isFolder(statePath({ folder: neighbor }))) return [status]
  return [status, { kind: 'note', text: `${neighbor} is a workspace too, but this clone doesn't use it.` }]
}

function checkInnerWorkspace(folder: string, clone: Origin): HealthStatus {
  if (isPinned(folder) && existsSync(join(folder, '.git')))
    return {
      kind: 'ok',
      text: 'The workspace is in the clone, so that it outlives a container. Deleting the clone deletes it.',
    }
  return {
    kind: 'note',
    text: `The workspace is in the clone, where \`git clean\` could delete it. Run \`npx workbench start\` in ${clone.folder}.`,
  }
}

function checkCloneLink(folder: string, clone: Origin): HealthStatus {
  const link = getLinkPath(clone)
  const advice = `Run \`npx workbench start\` in ${clone.folder}.`
  if (resolveLinks(link) !== folder)
    return { kind: 'note', text: `${link} doesn't lead to the workspace. ${advice}` }
  return canLinkRelatively && isAbsolute(readlinkSync(link))
    ? {
        kind: 'note',
        text: `${link} is an absolute link, so a copy would still lead to this workspace. ${advice}`,
      }
    : { kind: 'ok', text: `${link} links to the workspace.` }
}

/** Returns undefined outside a workspace. */
export function checkLink(cwd: string): HealthStatus | undefined {
  const workspace = ignoreUserError(() => locateWorkspace(cwd))
  if (workspace === undefined) return undefined
  if (workspace.isShared) return { kind: 'error', text: describeSharedWorkspace(workspace) }
  try {
    switch (inspectLink(workspace, findPackageRoot())) {
      case 'linked':
        return { kind: 'ok', text: 'npx runs this installation in the workspace.' }
      case 'own-copy':
        return {
          kind: 'error',
          text:
            "The workspace depends on another copy of the workbench, so npx and your unit tests don't use this one. " +
            'To switch, run `npm uninstall gossip-workbench` there, then `npx workbench start`.',
        }
      case 'broken':
        return {
          kind: 'error',
          text:
            "The workspace isn't linked to this installation, so npx and your unit tests may not find it. " +
            'Run `npx workbench start` to link it.',
        }
    }
  } catch (error) {
    if (error instanceof UserError) return { kind: 'error', text: error.message }
    throw error
  }
}

function checkMissingWorkspace(cwd: string): HealthStatus {
  const workspace = locateStatelessWorkspace(cwd, loadTrack())
  if (workspace === undefined) {
    const error = catchUserError(() => chooseNewFolder(findOrigin(cwd), loadTrack()))
    if (error?.code === 'workspace-gone') return { kind: 'error', text: error.message }
    return { kind: 'note', text: noWorkspaceMessage }
  }
  return {
    kind: 'error',
    text:
      `${statePath(workspace)}, which records your progress, is missing. ` +
      'Restore it from a backup, or run `npx workbench start` and grade your programs again.',
  }
}

const maxListedLines = 5

function describeDamage(damage: JournalDamage, file: string): string {
  switch (damage.kind) {
    case 'erased':
      return (
        `The progress file ${file} is empty or filled with zeros. ` +
        'Restore it from a backup, or delete it and grade your programs again.'
      )
    case 'invalid-lines': {
      const { lines } = damage
      const noun = lines.length === 1 ? 'line' : 'lines'
      const more = lines.length > maxListedLines ? ` and ${lines.length - maxListedLines} more` : ''
      const listed = lines.slice(0, maxListedLines).join(', ')
      return (
        `The progress file ${file} is damaged at ${noun} ${listed}${more}, so some progress may be missing. ` +
        `Restore it from a backup, or delete the ${noun} and grade your programs again.`
      )
    }
  }
}

export function checkCompiler(): HealthStatus {
  return findCompiler()
    ? { kind: 'ok', text: 'TypeScript is installed.' }
    : {
        kind: 'note',
        text:
          `TypeScript's compiler for ${process.platform}-${process.arch} is missing, ` +
          "so failures won't point out misspelled names. " +
          'If you installed without optional packages, reinstall with them.',
      }
}

export function checkEditor(env: NodeJS.ProcessEnv): HealthStatus {
  const editor = findEditor(env, process.platform)
  return editor ? { kind: 'ok', text: `Editor: ${editor}` } : { kind: 'note', text: noEditorMessage }
}
