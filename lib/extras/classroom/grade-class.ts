import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { availableParallelism, totalmem } from 'node:os'
import { basename, dirname, join, relative } from 'node:path'
import pMap from 'p-map'
import { isGoFile } from '../../common/language.ts'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { solutionFile } from '../../course/track/solutions.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import { compareResults } from './gradebook/policy.ts'
import type { SubmittedFile } from './intake/inventory.ts'
import { type ClassSubmission, listUnusedFiles } from './intake/submissions.ts'
import { readBounded, submissionLimits } from './isolation/files.ts'
import { copySubmission } from './isolation/private-copy.ts'
import type { PlannedLearner } from './plan-class.ts'
import { type AttemptFiles, identifyFiles, isGradeOf, recallLoadedFiles } from './records/attempt-files.ts'
import { getMappedFiles } from './records/maps.ts'
import type { ClassAttempt, ClassManifest, ClassTask } from './records/records.ts'
import { type SkippedFile, shortenPath } from './records/skipped.ts'
import type { ReportFolder } from './report-folder.ts'
import {
  submissionBudget,
  type WorkerInput,
  type WorkerLauncher,
  type WorkerResult,
} from './worker-launcher.ts'

export type ClassJob = {
  manifest: ClassManifest
  report: ReportFolder
  workers: WorkerLauncher
  tempFolder: string
  /** How many submissions to grade at once. The default depends on the machine. */
  jobs?: number | undefined
  signal: AbortSignal
  onProgress(): void
}

/** `manifest` is the job's, with the learners' skipped files added. `hasBroken` is true if the machine failed. */
export type GradedClass = { manifest: ClassManifest; hasBroken: boolean }

const maxRecordedInputs = 100

/** Grades the learners and saves each attempt as soon as it's ready. Unchanged submissions aren't graded again. */
export async function gradeClass(learners: PlannedLearner[], job: ClassJob): Promise<GradedClass> {
  const skipped = new Map<string, SkippedFile[]>()
  let hasBroken = false
  // A learner's files are unpacked when their first task starts, and deleted when their last task ends.
  function* listSteps() {
    for (const learner of learners) {
      const { id, taskCount, open } = learner
      const opening = open()
      const inputLists: string[][] = []
      for (let index = 0; index < taskCount; index++)
        yield async () => {
          const intake = await opening
          const submission = intake.submissions[index] as ClassSubmission
          const results = await gradeAndSave(learner, submission, job)
          hasBroken ||= results.some(({ outcome }) => outcome.kind === 'broke')
          inputLists.push(results.flatMap(({ inputs = [] }) => inputs))
          if (inputLists.length < taskCount) return
          // If a list was cut short, any file may have been used.
          const isIncomplete = inputLists.some(({ length }) => length >= maxRecordedInputs)
          const used = new Set(inputLists.flat())
          skipped.set(
            id,
            listUnusedFiles(intake, (path) => isIncomplete || used.has(shortenPath(path))),
          )
          await intake.files.close()
        }
    }
  }
  await pMap(listSteps(), (step) => step(), { concurrency: job.jobs ?? countWorkers() })
  const files = learners.flatMap(({ id }) => skipped.get(id)?.map((file) => ({ ...file, learner: id })) ?? [])
  return { manifest: { ...job.manifest, files: [...job.manifest.files, ...files] }, hasBroken }
}

async function gradeAndSave(
  { id, source, isLate, maps }: PlannedLearner,
  submission: ClassSubmission,
  job: ClassJob,
): Promise<Result[]> {
  const { version, isolation, tasks } = job.manifest
  const { number: task, title } = submission.task
  const { seed } = tasks.find((other) => other.task === task) as ClassTask
  const run = { seed, version, isolation }
  const earlier = job.report.readAttempts({ learner: id, task })
  const results: Result[] = []
  if (submission.kind === 'program')
    for (const program of submission.programs)
      results.push(await gradeProgram({ ...submission, program }, earlier, run, job).catch(describeFailure))
  else results.push({ outcome: { kind: submission.kind, why: submission.why } })
  // Ctrl-C kills the workers, which must not count against the learner.
  job.signal.throwIfAborted()
  const mappedFiles = getMappedFiles(maps, { learner: id, task, source })
  const attempts = results.map((result) => {
    const {
      inputs,
      outcome,
      filesHash = outcome.kind,
      submissionHash = filesHash,
      loadedFiles,
      contentHashes,
    } = result
    const files = {
      filesHash,
      submissionHash,
      loadedFiles,
      contentHashes,
      mappedFiles,
      intake: submission.intake,
    }
    return { learner: id, task, title, source, ...run, isLate, ...files, inputs, outcome }
  })
  // A later attempt supersedes one that has no grade, so the best is saved last.
  for (const attempt of attempts.sort((a, b) => compareResults(b, a))) job.report.addAttempt(attempt)
  job.onProgress()
  return results
}

/** One for each core, if memory allows. With at least two, a slow submission doesn't hold up the others. */
function countWorkers(): number {
  const memoryMb = Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 20
  return Math.max(2, Math.min(availableParallelism(), Math.floor(memoryMb / submissionBudget.memoryMb)))
}

type Result = Pick<ClassAttempt, 'outcome' | 'inputs'> & Partial<AttemptFiles>

/** A saved grade is reused only if these are the same in this run. */
const runSettings = ['seed', 'version', 'isolation'] as const

async function gradeProgram(
  { learner, task, program }: Pick<ClassSubmission, 'learner' | 'task'> & { program: SubmittedFile },
  earlier: ClassAttempt[],
  run: Pick<ClassAttempt, (typeof runSettings)[number]>,
  job: ClassJob,
): Promise<Result> {
  const { root } = program
  const path = shortenPath(program.path)
  const skip = (kind: 'missing' | 'refused' | 'needs-go', why: string) => ({
    inputs: [path],
    outcome: { kind, why },
  })
  let source: string
  try {
    source = readBounded(program.file).toString()
  } catch (error) {
    return skip('refused', `${path} is ${(error as Error).message}.`)
  }
  if (source.trim() === '')
    return skip('refused', `${path} is empty. If the upload failed, replace the file and grade again.`)
  if (isUntouchedStub(source)) return skip('missing', `Not submitted: ${path} is the unchanged stub.`)

  const copy = await mkdtemp(join(job.tempFolder, 'copy-'))
  try {
    const file = relative(root, program.file)
    const digest = await copySubmission(root, copy)
    const grades = earlier.filter((attempt) => isGradeOf(attempt, digest, program.path))
    const saved = grades.find((attempt) => runSettings.every((key) => attempt[key] === run[key]))
    if (saved !== undefined) return saved
    if (!existsSync(join(copy, file))) {
      const { files, totalBytes } = submissionLimits
      return skip('refused', `The submission has more than ${files} files or ${totalBytes / 2 ** 20} MB.`)
    }

    const input = { task, seed: run.seed, root: copy, file, displayPath: path }
    const result = await runWithRetry(input, job.workers)
    if (result.kind !== 'graded')
      return {
        ...skip(
          ['needs-go', 'missing-modules'].includes(result.kind) ? 'needs-go' : 'refused',
          describeRefusal(result, path),
        ),
        // The worker didn't say what the program loads, but an earlier one may have.
        ...identifyFiles(digest, program.path, recallLoadedFiles(earlier, digest, file)),
      }
    const loaded = new Set([file, ...result.inputs])
    const isInput = (other: SubmittedFile) =>
      loaded.has(relative(root, other.file)) ||
      (isGoFile(file) && other.root === root && goModuleFile.test(other.name))
    const inputs = new Set([program.path, ...learner.files.filter(isInput).map((input) => input.path)])
    return {
      // A failed build may have stopped before it loaded every file.
      ...identifyFiles(
        digest,
        program.path,
        result.report.verdict === 'build-error' ? undefined : [...loaded],
      ),
      inputs: [...inputs].slice(0, maxRecordedInputs).map(shortenPath),
      // A program that needs something that the sandbox lacks may be correct.
      outcome: result.report.isUnsupported
        ? { kind: 'refused', why: result.report.fatalError }
        : {
            kind: 'graded',
            report: result.report,
            section: result.section,
            ...(result.match && { match: result.match }),
          },
    }
  } finally {
    await rm(copy, { recursive: true, force: true, maxRetries: 3 })
  }
}

/**
 * A worker that crashes or stalls may be the machine's fault, so it gets a second attempt. If that fails too, the
 * reference solution shows which side is to blame. Throws if it's the machine.
 */
async function runWithRetry(input: WorkerInput, workers: WorkerLauncher): Promise<WorkerResult> {
  const first = await workers.run(input)
  const result = first.kind === 'failed' ? await workers.run(input) : first
  if (result.kind !== 'failed') return result
  const solution = solutionFile(input.task)
  const control = await workers.run({ ...input, root: dirname(solution), file: basename(solution) })
  if (control.kind === 'failed') throw new Error(control.detail)
  return result
}

function describeRefusal(result: Exclude<WorkerResult, { kind: 'graded' }>, path: string): string {
  switch (result.kind) {
    case 'over-budget':
      return result.resource === 'cpu'
        ? `Grading ${path} exceeded its CPU limit of ${result.limit} s.`
        : `Grading ${path} exceeded its ${result.resource} limit of ${result.limit} MB.`
    case 'missing-modules': {
      const modules = result.modules.map((name) => quoteForShell(name)).join(' ')
      return `${path} needs Go modules that aren't available. If they're public, run \`go mod download ${modules}\` and grade again with a network, so that sum.golang.org can verify them. GOPRIVATE, GONOPROXY and GONOSUMDB must not cover them.`
    }
    case 'missing-file': {
      const examples = isGoFile(path) ? ', such as go.mod or go.sum' : ''
      return `${path} needs a file that may not have been uploaded${examples}: ${result.detail}`
    }
    case 'needs-go':
      return `${path} needs Go, which doesn't work on this machine: ${result.detail}`
    case 'failed': {
      const detail = result.detail.replace(/\.?$/, '.')
      return `The process that graded ${path} failed twice, though it can grade the reference solution: ${detail}`
    }
  }
}

function describeFailure(error: unknown): Result {
  const [summary] = (error instanceof Error ? error.message : String(error)).split('\n')
  return { outcome: { kind: 'broke', why: `The workbench failed, so this isn't a grade: ${summary}` } }
}

const goModuleFile = /\bgo\.(mod|sum)$/
