// Recognizes a workspace's files in a submission, whatever folder or archive is around them.

import { basename, dirname } from 'node:path'
import { getLanguage } from '../../../common/language.ts'
import { isPathOf } from '../../../course/track/find.ts'
import { getGoFolderName } from '../../../course/track/languages.ts'
import { allTasks, type Track } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import { isWithin } from '../isolation/files.ts'
import { type SubmittedFile, stripExtension } from './inventory.ts'
import type { SourceReader } from './source-reader.ts'

/** Whether the file is where a workspace keeps the task's program, in either language. */
export function hasWorkspacePath({ name }: SubmittedFile, task: Task): boolean {
  return getLanguage(name) === 'go'
    ? basename(dirname(name)) === getGoFolderName(task)
    : isPathOf(task, stripExtension(name))
}

/**
 * The files of a workspace's Go module that can only be part of a program, such as `internal/gset/gset.go`. A task's
 * main.go is its program even if it's broken.
 */
export function findGoHelpers(
  files: SubmittedFile[],
  track: Track,
  reader: SourceReader,
): Set<SubmittedFile> {
  const taskFolders = new Set(allTasks(track).map(getGoFolderName))
  const sources = files.filter(({ name }) => getLanguage(name) === 'go')
  const inTaskFolders = sources.filter(({ name }) => taskFolders.has(basename(dirname(name))))
  const modules = [...new Set(inTaskFolders.map(({ file }) => dirname(dirname(file))))]
  return new Set(
    sources.filter(
      (source) =>
        basename(source.name) !== 'main.go' &&
        modules.some((module) => isWithin(source.root, module) && isWithin(module, source.file)) &&
        !reader.inspect(source).isEntryPoint,
    ),
  )
}
