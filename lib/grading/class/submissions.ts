import { posix } from 'node:path'
import { findTaskByName } from '../../course/track/find.ts'
import type { Track } from '../../course/track/load.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { readBounded } from '../../runtime/isolation/files.ts'
import { isProgram, type SubmittedFile, stripExtension } from './inventory.ts'
import type { LearnerFiles } from './learner-files.ts'
import { limitSkipped, mayHideProgram, type SkippedFile, shortenPath } from './skipped.ts'
import { describeUnsupported } from './unsupported.ts'

/** A learner's program for a task, or the reason there is none to grade. */
export type ClassSubmission = { learner: LearnerFiles; task: Task } & Selection

type Selection = { kind: 'program'; program: SubmittedFile } | { kind: 'missing' | 'refused'; why: string }

/** The tasks that a learner's files are named after or mapped to. */
export function findSubmittedTasks(learner: LearnerFiles, track: Track): Set<Task> {
  const work = [...listPrograms(learner), ...listUnsupported(learner)]
  const named = work.flatMap(({ name }) => matchFileOrFolder(name, track) ?? [])
  return new Set([...named, ...(learner.mapped?.keys() ?? [])])
}

/**
 * Picks one learner's program for each task. Never guesses between two plausible programs. With `acceptsAnyName`, a
 * program needn't be named after its task.
 */
export function selectSubmissions(
  learner: LearnerFiles,
  tasks: Task[],
  track: Track,
  { acceptsAnyName }: { acceptsAnyName: boolean },
): ClassSubmission[] {
  const reader = new SourceReader()
  const unsupported = listUnsupported(learner).map((file) => ({
    ...file,
    task: matchFileOrFolder(file.name, track),
  }))
  const programs = listPrograms(learner).map((file) => ({
    ...file,
    byName: matchTask(file.name, track),
    byFolder: matchTask(posix.dirname(file.name), track),
  }))
  const unnamed = programs.filter(({ byName }) => byName === undefined)
  const unassigned =
    !learner.mapped && programs.every(({ byName, byFolder }) => !byName && !byFolder) && programs[0]
  return tasks.map((task): ClassSubmission => {
    const candidates =
      learner.mapped?.get(task) ??
      [
        programs.filter(({ byName }) => byName === task),
        unnamed.filter(({ byFolder }) => byFolder === task),
        unnamed.filter(({ byFolder }) => byFolder === undefined && acceptsAnyName),
      ].find((files) => files.length > 0)
    const selection = select(candidates ?? [], learner, reader)
    const otherWork =
      unsupported.find((file) => file.task === task) ??
      unsupported.find((file) => file.task === undefined && (acceptsAnyName || programs.length === 0))
    const isStub = () => selection.kind === 'program' && isUntouchedStub(reader.read(selection.program))
    if (otherWork && (!candidates || isStub())) return { learner, task, ...refuseUnsupported(otherWork) }
    if (!candidates && unassigned) {
      const why = `${shortenPath(unassigned.path)} isn't named after a task. Name it like ${task.number}.ts. In a class, the teacher can also grade a single task with --task, or use --map.`
      return { learner, task, kind: 'refused', why }
    }
    return { learner, task, ...selection }
  })
}

/** A bounded list of the files that grading didn't use. */
export function listUnusedFiles(learner: LearnerFiles, isUsed: (path: string) => boolean): SkippedFile[] {
  const skippedPaths = new Set(learner.skipped.map(({ path }) => path))
  const others = learner.files.filter(
    ({ path, isAlias }) => !isAlias && !skippedPaths.has(path) && !isUsed(path),
  )
  return limitSkipped([
    ...learner.skipped,
    ...others.map(
      ({ path, name }): SkippedFile => ({ path, reason: isProgram(name) ? 'unused' : 'unsupported' }),
    ),
  ])
}

function refuseUnsupported({ path, name }: SubmittedFile): Selection {
  return { kind: 'refused', why: `${shortenPath(path)} ${describeUnsupported(name)}` }
}

function select(
  candidates: SubmittedFile[],
  { skipped, files }: LearnerFiles,
  reader: SourceReader,
): Selection {
  const [program, ...otherMatches] = preferences.reduce((files, isPreferred) => {
    const preferred = files.length > 1 ? files.filter((file) => isPreferred(file, reader)) : files
    return preferred.length > 0 ? preferred : files
  }, candidates)
  if (program === undefined) {
    const hiding = skipped.find(mayHideProgram)
    return hiding === undefined
      ? {
          kind: 'missing',
          why: files.length === 0 ? 'Not submitted.' : 'Not submitted: no file is a program for this task.',
        }
      : {
          kind: 'refused',
          why: `No program found, but ${shortenPath(hiding.path)} was skipped (${hiding.reason}).`,
        }
  }
  if (candidates.length > 1 && reader.isExhausted)
    return {
      kind: 'refused',
      why: `${candidates.length} files match, and the submission is too large to compare them. Choose one with --map.`,
    }
  if (describeUnsupported(program.name)) return refuseUnsupported(program)
  if (otherMatches.length === 0) return { kind: 'program', program }
  const paths = [program, ...otherMatches].slice(0, 3).map(({ path }) => shortenPath(path))
  return {
    kind: 'refused',
    why: `${otherMatches.length + 1} files match, including ${paths.join(', ')}. Choose one with --map.`,
  }
}

/** Tie-breakers between files that match the same task, in order. */
const preferences: ((file: SubmittedFile, reader: SourceReader) => boolean)[] = [
  (file, reader) => !isUntouchedStub(reader.read(file)),
  ({ name }) => !/\/vendor\/|\.(config|test|spec)\.\w+$/.test(name),
  (file, reader) => /\bexport\s+default\b|\bstdin\b|^func main\(/m.test(reader.read(file)),
  ({ isArchived }) => !isArchived,
]

/** Reads a limited amount of one learner's source code. After that, every file reads as empty. */
class SourceReader {
  #bytesLeft = 32 * 2 ** 20

  get isExhausted(): boolean {
    return this.#bytesLeft < 0
  }

  read({ file }: SubmittedFile): string {
    if (this.isExhausted) return ''
    try {
      const bytes = readBounded(file)
      this.#bytesLeft -= bytes.length
      return bytes.toString()
    } catch {
      // Grading reports the error if this file is selected.
      return ''
    }
  }
}

function listUnsupported({ files }: LearnerFiles): SubmittedFile[] {
  return files.filter(({ name, isAlias }) => describeUnsupported(name) && !isAlias)
}

function matchFileOrFolder(path: string, track: Track): Task | undefined {
  return matchTask(path, track) ?? matchTask(posix.dirname(path), track)
}

function listPrograms({ files }: LearnerFiles): SubmittedFile[] {
  return files.filter(({ name, isAlias }) => isProgram(name) && !isAlias)
}

function matchTask(path: string, track: Track): Task | undefined {
  const name = stripExtension(posix.basename(path)).replaceAll(/[_ ]/g, '-')
  return findTaskByName(track, name)
}
