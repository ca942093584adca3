import type { TaskSubmission } from '../../../course/workspace/submission.ts'
import type { RaceChecker } from '../../../extras/maelstrom/workloads/race-check.ts'
import type { GradeResult } from '../../../grading/grade/result.ts'
import { uncheckedRacesNote } from '../../../report/data-race.ts'
import { createStatusLine } from '../../printing/status-line.ts'
import type { GradeInvocation } from './command.ts'

/** Returns undefined without --race. */
export async function openRaceCheck(
  { file }: TaskSubmission,
  { options, context }: GradeInvocation,
): Promise<RaceChecker | undefined> {
  if (!options.race) return undefined
  const { openRaceChecker } = await import('../../programs/open-race-checker.ts')
  return openRaceChecker({ kind: 'source', file, args: [] }, context, createStatusLine(context))
}

/** Qualifies any good news about a Go program. The note names an option of this command, so grading doesn't add it. */
export function noteUncheckedRaces(result: GradeResult, { options }: GradeInvocation): GradeResult {
  const { report } = result
  const isGoodNews = report.verdict === 'passed' || report.overBudget
  if (options.race || !report.file.endsWith('.go') || !isGoodNews) return result
  const notes = [...(report.notes ?? []), { id: 'races-unchecked' as const, message: uncheckedRacesNote }]
  return { ...result, report: { ...report, notes } }
}
