import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { findPackageRoot } from '../../course/track/root.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import { hashBundle } from '../../runtime/sandbox/bundle.ts'
import type { ConfinedBuilder } from '../../runtime/sandbox/confined/builder.ts'
import { readBounded } from '../../runtime/sandbox/confined/files.ts'
import type { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import { type GradeResult, grade } from '../grade/grade.ts'
import { loadGrader } from '../grade/load-grader.ts'
import { mapInOrder } from '../grade/map-in-order.ts'
import type { SubmittedFile } from './inventory.ts'
import type { ClassManifest, ClassOutcome, ClassRecord } from './records.ts'
import type { ReportFolder } from './report-folder.ts'
import type { ClassSubmission } from './submissions.ts'

type GradedOutcome = Extract<ClassOutcome, { kind: 'graded' }>

export type ClassJob = {
  manifest: ClassManifest
  report: ReportFolder
  builder: ConfinedBuilder
  sandbox: Sandbox
  signal: AbortSignal
  /** Renders the parts of the report that need traces, which aren't saved. */
  render(
    graded: GradeResult,
    title: string,
    displayPath: string,
    bundle: Bundle | undefined,
  ): Promise<Pick<GradedOutcome, 'section'>>
  onProgress(): void
}

/** Keeps the runners busy while the last runs of one submission finish. */
const lookahead = 3

/** Grades the submissions and saves each record as soon as it's ready. Unchanged programs aren't run again. */
export async function gradeClass(submissions: ClassSubmission[], job: ClassJob): Promise<void> {
  const gradings = mapInOrder(submissions, lookahead, async (submission) => {
    const key = { learner: submission.learner.name, task: submission.task.number }
    const previous = job.report.readRecord(key)
    const result = await gradeSubmission(submission, previous?.outcome, job).catch(describeFailure)
    // Ctrl-C kills the runners, which must not count against the learner.
    job.signal.throwIfAborted()
    const record = { ...key, title: submission.task.title, ...result }
    if (!isDeepStrictEqual(record, previous)) job.report.saveRecord(record)
  })
  for await (const _ of gradings) job.onProgress()
}

type Result = Pick<ClassRecord, 'outcome' | 'inputs'>

async function gradeSubmission(
  submission: ClassSubmission,
  previous: ClassOutcome | undefined,
  job: ClassJob,
): Promise<Result> {
  if (submission.kind !== 'program') return { outcome: { kind: submission.kind, why: submission.why } }
  const { learner, task, program } = submission
  const { file, root, path } = program
  const skip = (kind: 'missing' | 'refused' | 'broke', why: string) => ({
    inputs: [path],
    outcome: { kind, why },
  })
  let source: string
  try {
    source = readBounded(file).toString()
  } catch (error) {
    return skip('refused', `${path} is ${(error as Error).message}.`)
  }
  if (source.trim() === '') return skip('refused', `${path} is empty.`)
  if (isUntouchedStub(source)) return skip('missing', `Not submitted: ${path} is the unchanged stub.`)

  const build = await job.builder.build({ file, root })
  if (build.kind === 'over-limit')
    return skip('refused', `Building ${path} exceeded the time, memory or size limit.`)
  if (build.kind === 'toolchain-failed') return skip('broke', build.message)
  const { bundled } = build
  const isInput = (other: SubmittedFile) =>
    file.endsWith('.go') ? other.root === root && goInput.test(other.name) : build.inputs.includes(other.file)
  const inputs = [...new Set([path, ...learner.files.filter(isInput).map((input) => input.path)])]

  const { seed, version } = job.manifest
  const cacheKey = createHash('sha256')
    .update(JSON.stringify([hashBundle(bundled), source, path, seed, version]))
    .digest('hex')
  if (previous?.kind === 'graded' && previous.program === cacheKey) return { inputs, outcome: previous }
  const grader = await loadGrader(findPackageRoot(), task)
  // With a stopped clock, the same program gets the same report on every machine.
  const graded = await grade({
    task,
    grader,
    file,
    bundled,
    seed,
    sandbox: job.sandbox.reserve(),
    now: () => 0,
  })
  const report = { ...graded.report, file: path }
  const rendered = await job.render(
    graded,
    task.title,
    path,
    bundled.kind === 'built' ? bundled.bundle : undefined,
  )
  return { inputs, outcome: { kind: 'graded', program: cacheKey, report, ...rendered } }
}

function describeFailure(error: unknown): Result {
  const [summary] = (error instanceof Error ? error.message : String(error)).split('\n')
  return { outcome: { kind: 'broke', why: `The workbench failed, so this isn't a grade: ${summary}` } }
}

const goInput = /(?<!_test)\.go$|\bgo\.(mod|sum)$/
