import { createHash } from 'node:crypto'
import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { reportOnInterrupt } from '../../../../cli/commands/grade/interruption.ts'
import { makeCurrent, noteUnrecordedPass } from '../../../../cli/commands/grade/record.ts'
import { createReporter } from '../../../../cli/commands/grade/reporter.ts'
import { showProgress } from '../../../../cli/printing/grading-progress.ts'
import { printReport } from '../../../../cli/printing/print-report.ts'
import { getExitCode } from '../../../../cli/process/exit-code.ts'
import { UserError } from '../../../../common/user-error.ts'
import { defaultSeed } from '../../../../course/track/default-seed.ts'
import { resolveTask } from '../../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../../course/track/root.ts'
import { readExecutable } from '../../../../course/workspace/file-format.ts'
import { checkProgramFile, resolveGoMainFile } from '../../../../course/workspace/program-file.ts'
import { resolveSubmission } from '../../../../course/workspace/submission.ts'
import type { GradeEvent } from '../../../../report/grade-event.ts'
import { loadGrader } from '../../../../rules/grader/load-grader.ts'
import type { BundleResult } from '../../../../runtime/program/bundle.ts'
import type { Trace } from '../../../../simulator/trace/trace.ts'
import { findResultLanguage } from '../../../../submission/grade-submission.ts'
import { recordProgress } from '../../../../submission/record-grading.ts'
import { gradeInRealTime } from '../../grading/grade-in-real-time.ts'
import type { SpawnCommand } from '../../processes/subprocess.ts'
import { createRaceNeedsGoError } from '../../workloads/race-check.ts'
import { buildCommand } from '../../workloads/run-test.ts'
import { openProcesses } from '../open-processes.ts'
import { describeProgramWarning, resolveExecutable, resolveProgram } from '../resolve-program.ts'
import type { MaelstromGradeInvocation } from './command.ts'

/** Grades a `--bin` program, or a source file with `--real`, in real time. */
export async function gradeExecutable(invocation: MaelstromGradeInvocation): Promise<number> {
  const { args, options, context } = invocation
  const [name = '', ...programArgs] = args
  if (options.race) throw createRaceNeedsGoError()
  const task = resolveTask(name, context)
  const commandLine = [...(options.bin ?? [options.file ?? []].flat()), ...programArgs]
  if (commandLine.length === 0)
    throw new UserError('no-program', '--real needs a program, as in --file main.go --real.')
  if (options.file !== undefined) checkProgramFile(resolveGoMainFile(resolve(context.cwd, options.file)))
  const program = options.real
    ? resolveProgram(commandLine, context)
    : resolveExecutable(commandLine, context)
  if (program.warning) context.notify(describeProgramWarning(program.warning, '--file'))
  const isFileAlone = program.kind === 'source' && commandLine.length === 1
  const submission = isFileAlone ? resolveSubmission(task, program.file, context) : undefined
  if (submission) makeCurrent(submission, context)
  const command = await buildCommand(program, context)
  const { seed = defaultSeed } = options
  const reporter = createReporter(invocation)
  const processes = openProcesses(command, context)
  const progress = await showProgress(context, { silent: reporter !== undefined })
  const unreported = reportOnInterrupt(invocation)
  const job = {
    task,
    grader: await loadGrader(findPackageRoot(), task),
    seed,
    commandLine,
    now: context.now,
    date: Date.now,
    diagnoseStorm: (trace: Trace) => processes.diagnoseStorm(trace),
    ...identifyProgram(command, program.kind === 'source' ? program.file : undefined),
    onEvent(event: GradeEvent) {
      unreported.record(task.number, event)
      progress(event)
    },
  }
  const result = await gradeInRealTime(job, (plans, polling) =>
    processes.run(plans, { ...polling, isGraded: true }),
  )
  context.signal.throwIfAborted()
  unreported.forget(task.number)
  const language = submission && findResultLanguage(submission)
  const report = { ...result.report, ...(language && { language }) }
  const { featuredRun } = result
  await reporter?.add({ ...result, report })
  if (reporter === undefined) await printReport(report, featuredRun, options, context)
  else await reporter.finish()
  // Recorded last, so that the learner sees the verdict even if the disk is full.
  recordProgress(job, report, seed, context, 'request')
  noteUnrecordedPass(job, report, context)
  return getExitCode([report])
}

/** Guesses the source file (node.py in `python3 node.py`) and wraps its hash in a placeholder bundle. */
function identifyProgram(
  { program, args, cwd }: SpawnCommand,
  source: string | undefined,
): { file: string; bundled: BundleResult } {
  const file =
    source ??
    args.map((arg) => resolve(cwd, arg)).find((path) => existsSync(path) && statSync(path).isFile()) ??
    program
  const code = createHash('sha256').update(readExecutable(file)).update(JSON.stringify(args)).digest('hex')
  const sourceMap = {
    version: 3,
    file,
    sourceRoot: '',
    sources: [],
    sourcesContent: [],
    names: [],
    mappings: '',
  }
  return { file, bundled: { kind: 'built', bundle: { kind: 'node-api', file, code, sourceMap } } }
}
