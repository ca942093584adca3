import { getLanguage } from '../../common/language.ts'
import { pickNextHint } from '../../course/track/next-hint.ts'
import { resolveTask } from '../../course/track/resolve-task.ts'
import { readTaskHints } from '../../course/track/task-text.ts'
import { addLikelyCause, failedChecks, listHintedCauses, type Report } from '../../report/report.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { CliContext } from '../process/context.ts'

/** Prints a report. With `logs`, the run's logs come first. */
export async function printReport(
  report: Report,
  trace: Trace | undefined,
  { file: fileArg, verbose, logs }: { file?: string; verbose?: true; logs?: true },
  { style, cwd, height, print }: CliContext,
): Promise<void> {
  const { renderBriefReport, renderVerboseReport } = await import('../../render/print/brief-report.ts')
  if (logs && trace)
    print(...(await import('../../render/print/logs-text.ts')).renderLogs(report.task, trace, style), '')
  const render = verbose ? renderVerboseReport : renderBriefReport
  const hintTopic = fileArg === undefined ? undefined : findHintTopic(report, cwd)
  print(...render(report, { ...style, base: cwd, fileArg, hintTopic, height, unfoldsCode: verbose }))
}

/** By itself, `hint` follows the last result of the workspace's own file, which may have another failure. */
function findHintTopic(report: Report, cwd: string): string | undefined {
  const failed = [...listHintedCauses(report), ...addLikelyCause(failedChecks(report), report.mistakes[0])]
  if (failed.length === 0) return undefined
  return pickNextHint(readTaskHints(resolveTask(report.task, { cwd }), getLanguage(report.file)), [], failed)
    ?.topic
}
