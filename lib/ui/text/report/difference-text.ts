import type { ChallengeDifference } from '../../../grading/challenges/challenge.ts'
import type { Report } from '../../../grading/grade/report.ts'
import { quoteForShell } from '../../../simulator/protocol/quote-for-shell.ts'
import { renderSuggestedCommand } from '../suggested-command.ts'
import { formatPath, sanitize, wrap } from '../text.ts'
import type { ReportRenderOptions } from './check-text.ts'

/** Tells the author of a Maelstrom node that it broke a rule that the original challenge doesn't have. */
export function renderDifference(
  { difference, file }: Report,
  style: ReportRenderOptions & { base?: string },
): string[] {
  if (difference === undefined) return []
  const program = style.fileArg ?? (style.base === undefined ? file : formatPath(file, style.base))
  const label = style.paint('warn', `Differs from ${difference.challenge}:`)
  return [
    ...wrap(`${label} ${sanitize(difference.message)}`, style.width),
    ...renderSuggestedCommand('Test the original:', formatChallengeCommand(difference, program), style),
  ]
}

export function formatChallengeCommand(
  { testOptions, commandLine }: ChallengeDifference,
  file: string,
): string {
  const [program = file, ...args] = commandLine ?? []
  const words = [program, ...(args.some((arg) => arg.startsWith('-')) ? ['--'] : []), ...args]
  return `npx workbench test ${testOptions} --bin ${words.map((word) => quoteForShell(sanitize(word))).join(' ')}`
}
