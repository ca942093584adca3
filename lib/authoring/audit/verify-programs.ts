import path from 'node:path'
import { mistakeFile } from '../../course/study/key-mistakes.ts'
import { listPrograms, solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { grade, gradeRuns } from '../../grading/grade/grade.ts'
import type { GradeEvent } from '../../report/grade-event.ts'
import type { Report } from '../../report/report.ts'
import type { Step } from '../../rules/checks/steps.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { planRuns } from '../../rules/grader/planned-runs.ts'
import { listNamedMistakes } from '../../rules/mistakes/data-mistakes.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { buildConfusionMatrix, type ConfusionMatrix } from './confusion-matrix.ts'
import { findReportDefects, type TaskDefect, watchChecks } from './task-defects.ts'

export type VerifyOptions = {
  root: string
  /** How many seeds each correct program must pass with. */
  seeds: number
  /** How many of each task's variants to grade. The default is all of them. */
  maxVariants?: number
  sandbox: ProgramRunner
  now(): number
  /** Called after each program is graded. */
  onProgram?: (text: string) => void
  /** Returns a listener for one grading, so that other checks can use its runs instead of repeating them. */
  observe?: (program: ExampleProgram) => (event: GradeEvent) => void
}

export type ExampleProgram = {
  kind: 'solution' | 'variant' | 'mistake'
  task: Task
  grader: Grader
  file: string
}

type TaskAudit = Required<Omit<VerifyOptions, 'maxVariants'>> & {
  task: Task
  grader: Grader
  onDefect(defect: TaskDefect): void
}

type TaskVerification = {
  stub: StubResult
  solution: CorrectProgramResult
  variants: CorrectProgramResult[]
  skipped: string[]
  mistakes: BuggyProgramResult[]
  confusion: ConfusionMatrix
  defects: TaskDefect[]
}

export type StubResult = { task: string; failed: boolean; failedAsExpected: boolean; message: string }

export type CorrectProgramResult = {
  task: string
  file: string
  passed: boolean
  seeds: number
  stars: number
  /** Slugs of falsely diagnosed mistakes. Should be empty. */
  diagnoses: string[]
  message: string
}

export type BuggyProgramResult = {
  task: string
  slug: string
  failed: boolean
  /** Whether the primary diagnosis is `slug`. */
  isDiagnosed: boolean
  /** Whether the steps of every failed check agree with the trace. */
  stepsValid: boolean
  /** All diagnosed slugs, primary first. */
  diagnoses: string[]
  message: string
}

/** The error text that stubs reply with, unless the grader sets `expectedStubFailure`. */
const stubErrorText = 'Not written yet'

export async function verifyPrograms(
  task: Task,
  grader: Grader,
  options: VerifyOptions,
): Promise<TaskVerification> {
  const { onProgram = () => {}, observe = () => () => {} } = options
  const defects: TaskDefect[] = []
  // A broken check shows up in many runs, so keep only its first defect.
  const onDefect = (defect: TaskDefect) => {
    const isRepeat =
      'check' in defect && defects.some((other) => 'check' in other && other.check === defect.check)
    if (!isRepeat) defects.push(defect)
  }
  const audit = { ...options, onProgram, observe, onDefect, task, grader }
  const stub = await verifyStub(audit)
  const solution = await verifyCorrect(audit, 'solution', solutionFile(task))
  const variants: CorrectProgramResult[] = []
  const variantFiles = listPrograms(task, 'variants')
  const skipped = variantFiles.splice(options.maxVariants ?? Infinity)
  for (const file of variantFiles) variants.push(await verifyCorrect(audit, 'variant', file))

  const { mistakes, verified } = await verifyMistakes(audit)
  const confusion = buildConfusionMatrix(task.number, [
    ...verified.map(({ slug, diagnoses }) => ({ program: slug, expected: slug, diagnoses })),
    ...[solution, ...variants].map(({ file, diagnoses }) => ({
      program: path.basename(file),
      expected: null,
      diagnoses,
    })),
  ])
  return { stub, solution, variants, skipped, mistakes, confusion, defects }
}

async function verifyStub(audit: TaskAudit): Promise<StubResult> {
  const { task, grader, onProgram } = audit
  const { report, featuredRun } = await grade(getGradeOptions(audit, path.join(task.folder, 'stub.ts'), 1))
  const message = getFailureMessage(report)
  onProgram(`${task.number} stub`)
  const failed = report.verdict !== 'passed'
  const failedAsExpected =
    grader.expectedStubFailure === undefined
      ? (featuredRun?.events ?? []).some(
          (event) => event.kind === 'send' && String(event.body.text).includes(stubErrorText),
        )
      : report.checks.some(({ id, status }) => id === grader.expectedStubFailure && status === 'failed')
  return { task: task.number, failed, failedAsExpected, message }
}

async function verifyCorrect(
  audit: TaskAudit,
  kind: 'solution' | 'variant',
  file: string,
): Promise<CorrectProgramResult> {
  const { task, grader, seeds, onProgram, observe, onDefect } = audit
  let stars = Number.POSITIVE_INFINITY
  for (let seed = 1; seed <= seeds; seed++) {
    const gradeOptions = {
      ...getGradeOptions(audit, file, seed),
      onEvent: observe({ kind, task, grader, file }),
      // Listing the passed tasks asks for a debrief.
      ...(kind === 'solution' && grader.debrief && { passed: new Map() }),
    }
    // The first seed gets a learner's full grading. The others need only a verdict.
    const { report } = await (seed === 1
      ? grade(gradeOptions)
      : gradeRuns(gradeOptions, planRuns(grader, seed)))
    stars = Math.min(stars, report.stars)
    for (const defect of findReportDefects(task, file, seed, report)) onDefect(defect)
    // Grading ignores an unfair plan, but its author should fix the generator or the check.
    const unfair = report.notes?.find(({ id }) => id === 'unfair-runs')
    if (!unfair && report.verdict === 'passed' && report.mistakes.length === 0) continue
    const diagnoses = unfair ? [] : getMistakeSlugs(report)
    const message = unfair?.message ?? getFailureMessage(report)
    return { task: task.number, file, passed: false, seeds: seed, stars, diagnoses, message }
  }
  onProgram(`${task.number} ${path.basename(file)}`)
  return { task: task.number, file, passed: true, seeds, stars, diagnoses: [], message: '' }
}

async function verifyBuggy(audit: TaskAudit, file: string): Promise<BuggyProgramResult> {
  const { task, grader, onProgram, observe } = audit
  const slug = path.parse(file).name
  const stepDefects = new Set<string>()
  const listener = observe({ kind: 'mistake', task, grader, file })
  const onEvent = (event: GradeEvent) => {
    listener(event)
    if (event.kind !== 'run') return
    for (const { id, reason, steps = [] } of event.failed) {
      const defect = validateSteps(steps, event.trace)
      if (defect !== undefined) stepDefects.add(`Invalid steps in ${id} (${reason}): ${defect}.`)
    }
  }
  const gradeOptions = { ...getGradeOptions(audit, file, 1), onEvent }
  const { report } = await grade(gradeOptions)
  const failed = report.verdict !== 'passed'
  const diagnoses = getMistakeSlugs(report)
  onProgram(`${task.number} ${slug}`)
  const stepsValid = stepDefects.size === 0
  const message = stepsValid ? getFailureMessage(report) : [...stepDefects].join(' ')
  return {
    task: task.number,
    slug,
    failed,
    isDiagnosed: diagnoses[0] === slug,
    stepsValid,
    diagnoses,
    message,
  }
}

/** `verified` lists the mistakes that were graded. */
async function verifyMistakes(audit: TaskAudit) {
  const { root, task, grader } = audit
  // Every mistake needs an example program, unless another task has it, and every such program needs a mistake.
  const files = new Map(listPrograms(task, 'mistakes').map((file) => [path.parse(file).name, file]))
  const declared = listNamedMistakes(grader).flatMap(({ slug, exampleTask = task.number }) =>
    exampleTask === task.number ? slug : [],
  )
  const mistakes: BuggyProgramResult[] = []
  for (const slug of new Set([...declared, ...files.keys()])) {
    const file = files.get(slug)
    if (file !== undefined && declared.includes(slug)) mistakes.push(await verifyBuggy(audit, file))
    else {
      const detectors = path.relative(root, path.join(task.folder, 'grader', 'mistakes.ts'))
      const message =
        file === undefined
          ? `No program makes this mistake: write ${path.relative(root, mistakeFile(task, slug))}.`
          : `The grader doesn't declare this mistake: define it in ${detectors}, and list it in grader.ts.`
      mistakes.push({
        task: task.number,
        slug,
        failed: false,
        isDiagnosed: false,
        stepsValid: true,
        diagnoses: [],
        message,
      })
    }
  }
  const verified = mistakes.filter(({ slug }) => files.has(slug) && declared.includes(slug))
  return { mistakes, verified }
}

function getGradeOptions({ task, grader, sandbox, now, onDefect }: TaskAudit, file: string, seed: number) {
  const watched = watchChecks(grader, ({ id }, { plan: { scenario } }, error) =>
    onDefect({ kind: 'check-threw', task: task.number, check: id, file, scenario, message: String(error) }),
  )
  return { task, grader: watched, file, seed, sandbox, now }
}

function getMistakeSlugs({ mistakes }: Report): string[] {
  return mistakes.map(({ slug }) => slug)
}

function getFailureMessage({ fatalError, checks }: Report): string {
  return fatalError || (checks.find(({ status, required }) => status === 'failed' && required)?.message ?? '')
}

export type StepDefect =
  'no-anchor' | 'out-of-order' | 'unknown-event' | 'wrong-time' | 'wrong-node' | 'wrong-link'

/** Checks a finding's steps against the trace that they explain. `dev check` does this for every known mistake. */
export function validateSteps(steps: Step[], { events, plan }: Trace): StepDefect | undefined {
  if (!steps.some(({ eventId, kind }) => eventId !== undefined || kind === 'missing')) return 'no-anchor'
  for (const [index, { at, eventId, node, link }] of steps.entries()) {
    if (!(at >= (steps[index - 1]?.at ?? at))) return 'out-of-order'
    if (node !== undefined && !plan.nodes.includes(node)) return 'wrong-node'
    if (eventId === undefined) continue
    const event = events[eventId]
    if (event === undefined) return 'unknown-event'
    if (event.at !== at) return 'wrong-time'
    const involved = listInvolvedNodes(event)
    if (node !== undefined && !involved.includes(node)) return 'wrong-node'
    if (link !== undefined && (link.from !== involved[0] || link.to !== involved[1])) return 'wrong-link'
  }
  return undefined
}

function listInvolvedNodes(event: TraceEvent) {
  if ('src' in event) return [event.src, event.dest]
  return 'node' in event ? [event.node] : []
}
