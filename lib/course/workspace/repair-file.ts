import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Task } from '../track/task.ts'
import { writeGeneratedFile } from './user-files.ts'
import { assertWorkspaceExists, type Workspace } from './workspace.ts'

export function repairFilePath(workspace: Workspace, task: Task, slug: string): string {
  return join(workspace.folder, 'repairs', `${task.number}-${slug}.ts`)
}

/** Returns the path of the learner's copy of a challenge's program, which is made once and never replaced. */
export function ensureRepairFile(workspace: Workspace, task: Task, slug: string, original: string): string {
  assertWorkspaceExists(workspace)
  const file = repairFilePath(workspace, task, slug)
  const header = `// Your copy of the program that you broke. Fix it, so that it survives attacks and passes task ${task.number}.\n`
  if (!existsSync(file))
    writeGeneratedFile(file, header + stripComments(readFileSync(original, 'utf8')), header)
  return file
}

/** The comments name the bug. In these programs, no code follows a comment on its line. */
const stripComments = (source: string) => source.replace(/^ *(\/\/.*|\/\*[\s\S]*?\*\/)\r?\n| \/\/ .*/gm, '')
