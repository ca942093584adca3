import type { TaskSubmission } from '../../../course/workspace/submission.ts'
import { startWatching } from '../../../course/workspace/watch.ts'
import type { Report } from '../../../report/report.ts'
import {
  addSlipToReport,
  type CompilerFindings,
  displacesCause,
  mayHaveSlip,
  selectNameSlip,
} from '../../../report/slip.ts'
import type { CliContext } from '../../process/context.ts'

/**
 * Runs the compiler beside a grading, until the command ends or the learner saves. Printed text can't be revised, so it
 * starts before any run has failed, and is then usually done before the report.
 */
export function startNameCheck({ task, file }: TaskSubmission, context: CliContext) {
  const controller = new AbortController()
  const stopWatching = startWatching(file, () => controller.abort())
  context.onExit(() => controller.abort())
  let findings: CompilerFindings | undefined
  let isPrinted = false
  const finished = import('../../../submission/compiler/check-names.ts').then(async ({ checkNames }) => {
    findings = await checkNames({ task: task.number, file }, controller.signal)
    stopWatching()
  })
  return {
    /** Adds the slip if the compiler is done, and never waits. */
    amend(report: Report): Report {
      if (!mayHaveSlip(report)) controller.abort()
      isPrinted = findings !== undefined
      return addSlipToReport(report, selectNameSlip(report, findings))
    },
    /** Prints a slip that came too late for `amend`. */
    async printLate(report: Report): Promise<void> {
      const { renderSlip } = await import('../../../render/pictures/explanation/slip.ts')
      await finished
      const slip = isPrinted || controller.signal.aborted ? undefined : selectNameSlip(report, findings)
      if (slip === undefined) return
      context.print('', ...renderSlip(slip, context.style))
      if (report.mistakes.some((mistake) => displacesCause(slip, mistake)))
        context.print('Fix this first. The likely cause above may be only a symptom.')
    },
    stop: () => controller.abort(),
  }
}
