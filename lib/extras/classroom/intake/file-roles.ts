import { posix } from 'node:path'
import { isGoFile } from '../../../common/language.ts'
import { findTaskByName } from '../../../course/track/find.ts'
import { getGoFolderName } from '../../../course/track/languages.ts'
import { allTasks, type Track } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import { describeUnsupported, isDocument } from '../records/unsupported.ts'
import { isProgram, isZip, type NamedFile, type SubmittedFile, stripExtension } from './inventory.ts'
import type { LearnerFiles } from './learner-files.ts'
import type { SourceReader } from './source-reader.ts'
import { findGoHelpers } from './workspace-layout.ts'

/** placed: some task's program. module: imported by one. other: not a program. unplaced: needs the teacher's attention. */
export type FileRole = 'placed' | 'stub' | 'module' | 'other' | 'unplaced'

/** Gives each of a learner's files one role. A program is unplaced unless something shows otherwise. */
export function assignRoles(
  { files, setAside }: LearnerFiles,
  placed: SubmittedFile[],
  track: Track,
  reader: SourceReader,
): Map<NamedFile, FileRole> {
  const placedPaths = new Set(placed.map(({ path }) => path))
  const modules = findModules([...placed, ...findGoHelpers(files, track, reader)], files, reader)
  const isWork = (file: NamedFile, isSetAside: boolean) => {
    const { name } = file
    if (isZip(name) || (!isSetAside && describeUnsupported(name))) return true
    const isNamed = matchTask(restoreName(name), track) !== undefined
    if (isDocument(name)) return isNamed && /\.md$/i.test(name) && reader.inspect(file).handlesMessages
    if (reader.inspect(file).isEmpty || isTooling(file, reader)) return false
    if (!isSetAside && isProgram(name)) return true
    return isNamed || reader.inspect(file).handlesMessages
  }
  const findRole = (file: NamedFile, isSetAside: boolean): FileRole => {
    if (placedPaths.has(file.path)) return 'placed'
    if (modules.has(file.path)) return 'module'
    if (!isWork(file, isSetAside)) return 'other'
    return reader.inspect(file).isStub ? 'stub' : 'unplaced'
  }
  return new Map([
    ...files.filter(({ isAlias }) => !isAlias).map((file) => [file, findRole(file, false)] as const),
    ...setAside.map((file) => [file, findRole(file, true)] as const),
  ])
}

/**
 * The paths of `programs` and the files that they import. The build can't list these: it skips type-only imports, stops
 * at a syntax error, and never sees the programs of tasks that aren't being graded.
 */
export function findModules(
  programs: SubmittedFile[],
  files: SubmittedFile[],
  reader: SourceReader,
): Set<string> {
  const byLocation = new Map(files.map((file) => [file.file, file]))
  const reached = new Set(programs)
  for (const file of reached)
    for (const imported of reader
      .inspect(file)
      .imports.flat()
      .flatMap((path) => byLocation.get(path) ?? []))
      reached.add(imported)
  const isGo = ({ name }: SubmittedFile) => isGoFile(name)
  const goRoots = new Set(programs.filter(isGo).map(({ root }) => root))
  for (const file of files)
    if (isGo(file) && goRoots.has(file.root) && !reader.inspect(file).isEntryPoint) reached.add(file)
  return new Set([...reached].map(({ path }) => path))
}

export const hasToolingName = (name: string) =>
  /\/vendor\/|\.(config|test|spec|d)\.\w+$|_test\.go$/.test(name)

/** Tests, configuration, type declarations and vendored libraries. The name alone doesn't prove it. */
export function isTooling(file: NamedFile, reader: SourceReader): boolean {
  if (!hasToolingName(file.name)) return false
  const { isEntryPoint, handlesMessages } = reader.inspect(file)
  return !(isEntryPoint && handlesMessages)
}

/** The tasks that a file or the folders around it are named after. If there are none, it might answer any task. */
export function listNamedTasks({ name }: Pick<NamedFile, 'name'>, track: Track): Task[] {
  const names = [restoreName(name), ...posix.dirname(name).split('/')]
  return names.flatMap((part) => matchTask(part, track) ?? [])
}

/** Removes what a browser or a backup adds, as in "1.1 (2).ts" and "1.1.ts.backup-1". */
export function restoreName(path: string): string {
  return posix.basename(path).replace(/ ?\(\d+\)|\.[a-z].*$/gi, '')
}

/** The task that the last part of a path is named after. */
export function matchTask(path: string, track: Track): Task | undefined {
  const name = stripExtension(posix.basename(path)).replaceAll(/[_ ]/g, '-')
  return findTaskByName(track, name) ?? allTasks(track).find((task) => getGoFolderName(task) === name)
}
