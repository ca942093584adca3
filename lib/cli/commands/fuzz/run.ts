import { defaultSeed } from '../../../course/track/default-seed.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { resolveSubmission } from '../../../course/workspace/submission.ts'
import type { FuzzProgress, FuzzResult } from '../../../grading/grade/fuzz.ts'
import {
  formatFuzzProgress,
  renderFuzzFailure,
  renderFuzzSummary,
  renderInterruptedFuzz,
} from '../../../render/print/fuzz-text.ts'
import { formatFileOption } from '../../../render/wording/commands.ts'
import { fuzzSubmission, loadFuzzableGrader } from '../../../submission/fuzz-submission.ts'
import { announceProgram } from '../../printing/announce-program.ts'
import { printReport } from '../../printing/print-report.ts'
import { createStatusDisplay } from '../../printing/with-status.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { InterruptedError } from '../../process/interruption.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { FuzzInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: FuzzInvocation): Promise<number> {
  const task = resolveTask(name, context)
  // Report an unsupported task before complaining about a missing file.
  await loadFuzzableGrader(task)
  const submission = resolveSubmission(task, options.file, context)
  if (options.file === undefined) announceProgram(submission, context)
  const showStatus = createStatusDisplay(context, 'fuzzing')
  const { seed = defaultSeed } = options
  const nextCommand = `npx workbench fuzz ${task.number} --seed ${seed + 1}${formatFileOption(options.file)}`
  const printJson = ({ durationMs, coverage, unfairRuns, failure }: FuzzResult, interrupted: boolean) =>
    context.printJson({
      version: 1,
      task: task.number,
      file: submission.file,
      seed,
      durationMs,
      coverage,
      unfairRuns,
      report: failure?.report ?? null,
      interrupted,
    })

  // An interrupted command isn't awaited, so the summary must be printed from the abort listener.
  let latest: FuzzProgress | undefined
  const printProgress = () => {
    showStatus('')
    if (latest === undefined || !(context.signal.reason instanceof InterruptedError)) return
    if (options.json) printJson(latest, true)
    else context.print(...renderInterruptedFuzz(latest, nextCommand, context.style))
  }
  context.signal.addEventListener('abort', printProgress)
  showStatus('Waiting for the first run')
  const result = await fuzzSubmission(openSandbox(context), submission, context, options, (progress) => {
    latest = progress
    if (!context.signal.aborted) showStatus(formatFuzzProgress(progress))
  }).finally(() => showStatus(''))
  context.signal.removeEventListener('abort', printProgress)

  const { failure } = result
  if (options.json) printJson(result, false)
  else if (failure === undefined) context.print(...renderFuzzSummary(result, nextCommand, context.style))
  else {
    if (failure.featuredRun !== undefined) context.print(...renderFuzzFailure(result, context.style), '')
    await printReport(failure.report, failure.featuredRun, options, context)
  }
  return getExitCode(failure ? [failure.report] : [])
}
