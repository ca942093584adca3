import path from 'node:path'
import { listPrograms, solutionFile, solutionsFolder } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { buildConfusionMatrix, type ConfusionMatrix } from './confusion-matrix.ts'
import { grade, gradeRuns } from './grade.ts'
import { loadGrader } from './load-grader.ts'
import { planRuns } from './planned-runs.ts'
import type { Diagnosis, Report } from './report.ts'

export type VerifyOptions = {
  root: string
  /** How many gradings, each with fresh seeds, every right program must pass. */
  seeds: number
  sandbox: ProgramRunner
  now(): number
  /** Told of each program as it is done. */
  onProgram?: (text: string) => void
}

/** How the programs that belong to a task were graded. */
type TaskVerification = {
  stub: StubResult
  solution: CorrectProgramResult
  variants: CorrectProgramResult[]
  mistakes: BuggyProgramResult[]
  confusion: ConfusionMatrix
}

export type StubResult = { task: string; failed: boolean; asMeant: boolean; message: string }

export type CorrectProgramResult = {
  task: string
  file: string
  passed: boolean
  seeds: number
  stars: number
  /** Mistakes that a seed made it look like: none, if the evidence is any good. */
  named_as: string[]
  message: string
}

export type BuggyProgramResult = {
  task: string
  slug: string
  failed: boolean
  named: boolean
  /** All the names it got, the first one being the one that counts. */
  named_as: string[]
  message: string
}

/** What a stub says on purpose, in the error it answers with, unless the grader names a check that it fails. */
const stubSays = 'Not written yet'

export async function verifyPrograms(task: Task, trial: VerifyOptions): Promise<TaskVerification> {
  const { root, seeds, sandbox, now, onProgram = () => {} } = trial
  const grader = await loadGrader(root, task)
  const jobOf = (file: string, seed: number) => ({ task, grader, file, seed, sandbox, now })

  const tryStub = async (): Promise<StubResult> => {
    const { report } = await grade(jobOf(path.join(task.folder, 'stub.ts'), 1))
    const message = firstFailure(report)
    onProgram(`${task.number} stub`)
    const failed = report.verdict !== 'passed'
    const asMeant =
      grader.expectedStubFailure === undefined
        ? message.includes(stubSays)
        : report.checks.some(({ id, status }) => id === grader.expectedStubFailure && status === 'failed')
    return { task: task.number, failed, asMeant, message }
  }

  /** Whoever asks for one seed is in a hurry: a run in every scenario will do. */
  const tryRight = async (file: string): Promise<CorrectProgramResult> => {
    let stars = Number.POSITIVE_INFINITY
    for (let seed = 1; seed <= seeds; seed++) {
      const runs = planRuns(grader, seed)
      const enough =
        seeds === 1 ? runs.slice(0, grader.scenarios.filter((one) => one.seeds > 0).length) : runs
      const { report } = await gradeRuns(jobOf(file, seed), enough, { shouldShrink: true })
      stars = Math.min(stars, report.stars)
      if (report.verdict === 'passed' && report.mistakes.length === 0) continue
      const [named_as, message] = [slugsOf(report), firstFailure(report)]
      return { task: task.number, file, passed: false, seeds: seed, stars, named_as, message }
    }
    onProgram(`${task.number} ${path.basename(file)}`)
    return { task: task.number, file, passed: true, seeds, stars, named_as: [], message: '' }
  }

  /**
   * Smaller runs come after the verdict and the names, and would take longer than both; the stub's are tried above.
   * Whoever asks for one seed is in a hurry: the first runs that prove a mistake will do.
   */
  const tryWrong = async (file: string): Promise<BuggyProgramResult> => {
    const slug = path.parse(file).name
    const runs = planRuns(grader, 1)
    const isEnough = (named: Diagnosis[]) => seeds === 1 && named[0]?.slug === slug
    const { report } = await gradeRuns(jobOf(file, 1), runs, { shouldShrink: false, shouldStop: isEnough })
    const [failed, named_as] = [report.verdict !== 'passed', slugsOf(report)]
    onProgram(`${task.number} ${slug}`)
    const message = firstFailure(report)
    return { task: task.number, slug, failed, named: named_as[0] === slug, named_as, message }
  }

  const stub = await tryStub()
  const solution = await tryRight(solutionFile(task))
  const variants: CorrectProgramResult[] = []
  // A change to a task's own checks is tried with more seeds, and with all of them.
  const others = listPrograms(task, 'variants').slice(0, seeds === 1 ? 1 : undefined)
  for (const file of others) variants.push(await tryRight(file))

  // A listed mistake without a program, and a program without a listing, are both holes in the proof.
  const files = new Map(listPrograms(task, 'mistakes').map((file) => [path.parse(file).name, file]))
  const listed = grader.mistakes.map(({ slug }) => slug)
  const mistakes: BuggyProgramResult[] = []
  for (const slug of new Set([...listed, ...files.keys()])) {
    const file = files.get(slug)
    if (file !== undefined && listed.includes(slug)) mistakes.push(await tryWrong(file))
    else {
      const message = file === undefined ? noProgram(root, task, slug) : notListed(root, task, slug)
      mistakes.push({ task: task.number, slug, failed: false, named: false, named_as: [], message })
    }
  }
  const tried = mistakes.filter(({ slug }) => files.has(slug) && listed.includes(slug))
  const confusion = buildConfusionMatrix(
    task.number,
    tried.map(({ slug }) => slug),
    [
      ...tried.map(({ slug, named_as }) => ({ program: slug, expected: slug, named: named_as })),
      ...[solution, ...variants].map(({ file, named_as }) => ({
        program: path.basename(file),
        expected: null,
        named: named_as,
      })),
    ],
  )
  return { stub, solution, variants, mistakes, confusion }
}

function slugsOf({ mistakes }: Report): string[] {
  return mistakes.map(({ slug }) => slug)
}

function firstFailure({ problem, checks }: Report): string {
  return problem || (checks.find(({ status, required }) => status === 'failed' && required)?.message ?? '')
}

const below = (root: string, ...parts: string[]) => path.relative(root, path.join(...parts))
const noProgram = (root: string, task: Task, slug: string) =>
  `No program makes this mistake: write ${below(root, solutionsFolder(task), 'mistakes', `${slug}.ts`)}.`
const notListed = (root: string, task: Task, slug: string) =>
  `The grader does not know this mistake: say how to tell it in ${below(root, task.folder, 'mistakes', `${slug}.ts`)}, and list it in grader.ts.`
