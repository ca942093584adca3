import type { ChallengeDifferences } from '../../../grading/challenges/challenge.ts'
import type { Report } from '../../../grading/report/report.ts'
import { quoteForShell } from '../../../simulator/protocol/quote-for-shell.ts'
import { renderSuggestedCommand } from '../../format/suggested-command.ts'
import { formatPath, sanitize, wrap, wrapIndented } from '../../format/text.ts'
import type { ReportRenderOptions } from './check-text.ts'

/** Tells the author of a Maelstrom node that it broke rules that the original challenge doesn't have. */
export function renderDifference(
  { differences, file }: Report,
  style: ReportRenderOptions & { base?: string },
): string[] {
  if (differences === undefined) return []
  const program = style.fileArg ?? (style.base === undefined ? file : formatPath(file, style.base))
  return [
    ...wrap(style.paint('warn', `Differs from ${differences.challenge}:`), style.width),
    ...differences.rules.flatMap(({ message }) => wrapIndented('- ', sanitize(message), style.width)),
    ...renderSuggestedCommand('Test the original:', formatChallengeCommand(differences, program), style),
  ]
}

export function formatChallengeCommand(
  { testOptions, commandLine }: ChallengeDifferences,
  file: string,
): string {
  const [program = file, ...args] = commandLine ?? []
  const words = [program, ...(args.some((arg) => arg.startsWith('-')) ? ['--'] : []), ...args]
  return `npx workbench test ${testOptions} --bin ${words.map((word) => quoteForShell(sanitize(word))).join(' ')}`
}
