import { resolveTask } from '../../course/track/resolve-task.ts'
import { resolveSubmission } from '../../course/workspace/submission.ts'
import { fuzzSubmission, loadFuzzableGrader } from '../../grading/submission/fuzz-submission.ts'
import { defaultSeed } from '../../grading/submission/grade-submission.ts'
import { formatFuzzProgress, renderFuzzFailure, renderFuzzSummary } from '../../ui/text/fuzz-text.ts'
import { formatFileOption } from '../../ui/text/report/check-text.ts'
import type { Invocation } from '../command.ts'
import { openSandbox } from '../open-sandbox.ts'
import { printReport } from '../print-report.ts'
import { createStatusLine } from '../status-line.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const task = resolveTask(name, context)
  // Report an unsupported task before complaining about a missing file.
  await loadFuzzableGrader(task)
  const submission = resolveSubmission(task, options.file, context)
  const showStatus = createStatusLine(context)
  const result = await fuzzSubmission(openSandbox(context), submission, context, options, (progress) =>
    showStatus(formatFuzzProgress(progress)),
  ).finally(() => showStatus(''))
  const { coverage, durationMs, failure } = result
  const { seed = defaultSeed } = options
  if (options.json) {
    const report = failure?.report ?? null
    context.printJson({
      version: 1,
      task: task.number,
      file: submission.file,
      seed,
      durationMs,
      coverage,
      report,
    })
  } else if (failure === undefined) {
    const nextCommand = `npx workbench fuzz ${task.number} --seed ${seed + 1}${formatFileOption(options.file)}`
    context.print(...renderFuzzSummary(result, nextCommand, context.style))
  } else {
    if (failure.featuredRun !== undefined) context.print(...renderFuzzFailure(result, context.style), '')
    await printReport(failure.report, failure.featuredRun, options, context)
  }
  return failure === undefined ? 0 : 1
}
