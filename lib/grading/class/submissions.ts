import { posix } from 'node:path'
import { findTaskByName } from '../../course/track/find.ts'
import { allTasks, type Track } from '../../course/track/load.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { readBounded } from '../../runtime/isolation/files.ts'
import { isProgram, type SubmittedFile, stripExtension } from './inventory.ts'
import type { Roster, RosterEntry } from './roster.ts'
import { mayHideProgram, type SkippedFile } from './skipped.ts'

/** A learner's program for a task, or the reason there is none to grade. */
export type ClassSubmission = { learner: RosterEntry; task: Task } & Selection

type Selection = { kind: 'program'; program: SubmittedFile } | { kind: 'missing' | 'refused'; why: string }

/** The tasks that any file is named after or mapped to, in track order. */
export function findSubmittedTasks({ learners }: Roster, track: Track): Task[] {
  const tasks = new Set(
    learners.flatMap((learner) => [
      ...listPrograms(learner).map(
        ({ name }) => matchTask(name, track) ?? matchTask(posix.dirname(name), track),
      ),
      ...(learner.mapped?.keys() ?? []),
    ]),
  )
  return allTasks(track).filter((task) => tasks.has(task))
}

/** Picks one learner's program for each task. Never guesses between two plausible programs. */
export function selectSubmissions(learner: RosterEntry, tasks: Task[], track: Track): ClassSubmission[] {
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
        // When only one task is graded, the file can have any name.
        unnamed.filter(({ byFolder }) => byFolder === undefined && tasks.length === 1),
      ].find((files) => files.length > 0)
    if (!candidates && unassigned) {
      const why = `${unassigned.path} isn't named after a task. Grade a single task with --task, or use --map.`
      return { learner, task, kind: 'refused', why }
    }
    return { learner, task, ...select(candidates ?? [], learner) }
  })
}

/** Every file of a learner, with the reason to give if no build turns out to use it. */
export function listSkipCandidates(learner: RosterEntry): SkippedFile[] {
  const skippedPaths = new Set(learner.skipped.map(({ path }) => path))
  const others = learner.files.filter(({ path, isAlias }) => !isAlias && !skippedPaths.has(path))
  return [
    ...learner.skipped,
    ...others.map(
      ({ path, name }): SkippedFile => ({ path, reason: isProgram(name) ? 'unused' : 'unsupported' }),
    ),
  ].map((file) => ({ ...file, learner: learner.name }))
}

function select(candidates: SubmittedFile[], { skipped, files }: RosterEntry): Selection {
  const [program, ...otherMatches] = preferences.reduce((files, isPreferred) => {
    const preferred = files.length > 1 ? files.filter(isPreferred) : files
    return preferred.length > 0 ? preferred : files
  }, candidates)
  if (program === undefined) {
    const hiding = skipped.find(mayHideProgram)
    return hiding === undefined
      ? {
          kind: 'missing',
          why: files.length === 0 ? 'Not submitted.' : 'Not submitted: no file is a program for this task.',
        }
      : { kind: 'refused', why: `No program found, but ${hiding.path} was skipped (${hiding.reason}).` }
  }
  if (otherMatches.length === 0) return { kind: 'program', program }
  const paths = [program, ...otherMatches].slice(0, 3).map(({ path }) => path)
  return {
    kind: 'refused',
    why: `${otherMatches.length + 1} files match, including ${paths.join(', ')}. Choose one with --map.`,
  }
}

/** Tie-breakers between files that match the same task, in order. */
const preferences: ((file: SubmittedFile) => boolean)[] = [
  (file) => !isUntouchedStub(readSource(file)),
  ({ name }) => !/\/vendor\/|\.(config|test|spec)\.\w+$/.test(name),
  (file) => /\bexport\s+default\b|\bstdin\b|^func main\(/m.test(readSource(file)),
  ({ isArchived }) => !isArchived,
]

function readSource({ file }: SubmittedFile): string {
  try {
    return readBounded(file).toString()
  } catch {
    // Grading reports the error if this file is selected.
    return ''
  }
}

function listPrograms({ files }: RosterEntry): SubmittedFile[] {
  return files.filter(({ name, isAlias }) => isProgram(name) && !isAlias)
}

function matchTask(path: string, track: Track): Task | undefined {
  const name = stripExtension(posix.basename(path)).replaceAll(/[_ ]/g, '-')
  return findTaskByName(track, name)
}
