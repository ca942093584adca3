import type { ExploredProgram } from '../../grade/explore-program.ts'
import { idOfRun } from '../../grade/run-id.ts'
import { explorationText, searchingText } from '../../view/exploration-text.ts'
import type { Call } from '../command.ts'
import { explorableGrader, exploreSubmission } from '../exploring.ts'
import { openSandbox } from '../open-sandbox.ts'
import { printReport } from '../print-report.ts'
import { requestedTask } from '../requested-task.ts'
import { statusLine } from '../status-line.ts'
import { type Submission, submissionOf } from '../submission.ts'

export async function run({ args: [name = ''], options, context }: Call): Promise<number> {
  const task = requestedTask(name, context)
  // Before asking for a file that would be of no use.
  await explorableGrader(task)
  const submission = submissionOf(task, options.file, context)
  const showStatus = statusLine(context)
  const found = await exploreSubmission(openSandbox(context), submission, context, options, (searching) =>
    showStatus(searchingText(searching)),
  ).finally(() => showStatus(''))
  const { explored, graded } = found
  if (options.json) context.print(JSON.stringify(resultOf(submission, found), null, 2))
  else {
    if (explored)
      context.print(...explorationText(task.number, explored, context.pen), ...(graded ? [''] : []))
    if (graded) await printReport(graded.report, graded.exhibit, options.file, context)
  }
  return graded !== undefined || explored?.end.kind === 'broken' ? 1 : 0
}

/** What `--json` prints. `found` is null where nothing was. */
function resultOf({ task: { number }, file }: Submission, { explored, graded }: ExploredProgram) {
  const { finished = [], end, model } = explored ?? {}
  const result = {
    version: 1,
    task: number,
    file,
    model,
    finished,
    end: end?.kind ?? 'build-error',
    report: graded?.report,
  }
  if (end?.kind !== 'breaks')
    return { ...result, found: null, ...(end?.kind === 'broken' && { problem: end.how }) }
  const { plan } = end.judgement.run.trace
  return {
    ...result,
    found: { ...end.size, steps: end.steps, replay: idOfRun(number, plan), schedule: plan },
  }
}
