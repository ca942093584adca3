// Reasons to leave a grade blank, other than an unplaced or skipped file. Each says how to settle it.

import { posix } from 'node:path'
import type { Track } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import { shortenPath } from '../records/skipped.ts'
import { isDocument } from '../records/unsupported.ts'
import { findModules, listNamedTasks } from './file-roles.ts'
import { isProgram, type SubmittedFile } from './inventory.ts'
import type { LearnerFiles } from './learner-files.ts'
import type { SourceReader } from './source-reader.ts'

/** `affects` says which of the program's results can't be trusted. */
type SourceDoubt = { affects: 'failure' | 'any-result'; why: string }

/** Finds out whether a build would read something other than the code that the learner wrote. */
export function findSourceDoubt(
  program: SubmittedFile,
  files: SubmittedFile[],
  reader: SourceReader,
): SourceDoubt | undefined {
  const programs = files.filter(({ name }) => isProgram(name))
  const byLocation = new Map(programs.map((file) => [file.file, file]))
  const paths = findModules([program], programs, reader)
  let doubt: SourceDoubt | undefined
  for (const source of new Set([program, ...programs.filter(({ path }) => paths.has(path))])) {
    const { isPlainText, imports } = reader.inspect(source)
    const path = shortenPath(source.path)
    if (!isPlainText)
      doubt ??= {
        affects: 'failure',
        why: `${path} isn't plain UTF-8 text. Save the code in it as UTF-8, and grade again.`,
      }
    for (const targets of imports) {
      const others = targets.filter((target) => target !== source.file)
      const [first, second] = new Set(others.flatMap((target) => byLocation.get(target) ?? []))
      if (!first || !second) continue
      const why =
        `${path} has an import that matches both ${shortenPath(first.path)} and ${shortenPath(second.path)}. ` +
        'Delete the outdated file, and grade again.'
      // An import of "./a.js" loads the compiled file, so even a pass says nothing about a.ts.
      if (first.file === targets[0]) return { affects: 'any-result', why }
      doubt ??= { affects: 'failure', why }
    }
  }
  return doubt
}

/**
 * For a task with no program, describes an upload that may stand in for one. If the learner has no code at all,
 * any upload may. Otherwise, it must be a document that is named after the task.
 */
export function describeUnreadUpload(
  { files, skipped }: LearnerFiles,
  task: Task,
  track: Track,
  { hasCode }: { hasCode: boolean },
): string | undefined {
  const oversized = skipped.filter(({ reason }) => reason === 'too-large')
  const uploads = [...files, ...oversized.map(({ path }) => ({ path, name: posix.basename(path) }))]
  // `assignRoles` has already searched Markdown for a program.
  const documents = uploads.filter(({ name }) => isDocument(name) && !/\.md$/i.test(name))
  const named = documents.find((file) => listNamedTasks(file, track).includes(task))
  if (hasCode && !named) return undefined
  const advice = `Add the program as ${task.number}.ts and grade again. In a class, the teacher can also grade it by hand.`
  const folder = skipped.find(({ reason }) => reason === 'empty-folder')
  if (folder && !named)
    return (
      `Found no program, and ${shortenPath(folder.path)} has no visible files. ` +
      `A Git repository inside another one is submitted without its files. ${advice}`
    )
  const upload = named ?? documents[0] ?? uploads[0]
  return upload && `Found ${shortenPath(upload.path)}, but no readable program for this task. ${advice}`
}
