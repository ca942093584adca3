import { formatBinOption } from '../../common/bin-option.ts'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { tuningModel } from '../../demos/fanout/tuning.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import type { DebriefFindings } from '../../rules/grader/lesson.ts'
import { getRuntimeCommand } from '../../runtime/program/other-runtimes.ts'
import { sanitize } from '../format/text.ts'

export function formatReplayCommand(replay: string, fileArg: string | undefined): string {
  return `npx workbench replay ${quoteForShell(sanitize(replay))}${formatFileOption(fileArg)}`
}

/** The command for a failed check's run. One run can miss several stars, so a star is named. */
export function formatCheckReplay(
  { id, required, replay = '' }: CheckResult,
  fileArg: string | undefined,
): string {
  const command = formatReplayCommand(replay, fileArg)
  return required ? command : `${command} --star ${quoteForShell(sanitize(id))}`
}

/** The suffix that makes a suggested command use the same file as the current one. */
export function formatFileOption(fileArg: string | undefined): string {
  return fileArg === undefined ? '' : ` --file ${quoteForShell(sanitize(fileArg))}`
}

/** The command that grades `file`, and so makes it the task's current program. */
export function formatGradeFileCommand(command: 'grade' | 'watch', task: string, file: string): string {
  return `npx workbench ${command} ${task}${formatFileOption(file)}`
}

export function formatExerciseCommand(
  { test: { workload, ...test }, commandLine }: NonNullable<Report['originalExercise']>,
  file: string,
): string {
  const options = Object.entries(test).map(
    ([name, value]) => ` --${name.replace(/[A-Z]/g, '-$&').toLowerCase()} ${value}`,
  )
  // `test` would simulate a source file that was graded in real time.
  if (commandLine?.some((word) => /\.(go|[mc]?[jt]s)$/i.test(word))) options.push(' --real')
  const binOption = formatBinOption((commandLine ?? [file]).map(sanitize))
  return `npx workbench test -w ${workload}${options.join('')} ${binOption}`
}

export const realTimeLabel = 'Grade it in real time, without the sandbox'

/** The command for a program that only real processes can run, if the report is about one. */
export function formatRealTimeCommand(
  { task, file, needsRuntime, isGoLoop }: Partial<Report>,
  fileArg = file,
): string | undefined {
  if (task === undefined || fileArg === undefined) return undefined
  const grade = `npx workbench grade ${task}`
  if (needsRuntime) return `${grade} ${formatBinOption(getRuntimeCommand(needsRuntime, sanitize(fileArg)))}`
  return isGoLoop && `${grade}${formatFileOption(fileArg)} --real`
}

export function formatTuningCommand(): string {
  const { nodes, fanout, intervalMs, latencyMs, deadlineMs } = tuningModel.settings
  return `npx workbench fanout ${nodes} --latency ${latencyMs} --deadline ${deadlineMs} --fanout ${fanout} --interval ${intervalMs}`
}

export function formatMistakeCommand(slug: string): string {
  return `npx workbench mistakes ${slug}`
}

/** A debrief's summary for a reader outside the UI, who needs a command to open its demo. */
export function formatSummaryWithCommand({ summary, demo }: DebriefFindings): string {
  return demo === 'lost-write'
    ? `${summary} For a bigger race, run \`npx workbench lww-demo --mine\`.`
    : summary
}
