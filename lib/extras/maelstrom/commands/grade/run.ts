import { run as runCoreCommand } from '../../../../cli/commands/grade/run.ts'
import { createStatusLine } from '../../../../cli/printing/status-line.ts'
import type { CliContext } from '../../../../cli/process/context.ts'
import { isGoFile } from '../../../../common/language.ts'
import type { GradeFunction } from '../../../../grading/grade/grade.ts'
import { uncheckedRacesNote } from '../../workloads/race-outcome.ts'
import type { MaelstromGradeInvocation } from './command.ts'

// Every `grade` loads this file before its runners start, so everything else loads on demand.

export async function run(invocation: MaelstromGradeInvocation): Promise<number> {
  const { bin, race, real } = invocation.options
  if (bin !== undefined || real) return (await import('./executable.ts')).gradeExecutable(invocation)
  return runCoreCommand(invocation, race ? createRaceGrading(invocation.context) : gradeAndNoteUncheckedRaces)
}

function createRaceGrading(context: CliContext): GradeFunction {
  return async (options, beforeDebrief) => {
    const { openRaceChecker } = await import('../open-race-checker.ts')
    const { gradeWithRaceCheck } = await import('../../grading/data-races.ts')
    const program = { kind: 'source' as const, file: options.file, args: [] }
    const raceChecker = await openRaceChecker(program, context, createStatusLine(context))
    return gradeWithRaceCheck(raceChecker, options, beforeDebrief)
  }
}

/** Qualifies any good news about a Go program, because the simulator hides data races. */
const gradeAndNoteUncheckedRaces: GradeFunction = async (options, beforeDebrief) => {
  const { grade } = await import('../../../../grading/grade/grade.ts')
  const result = await grade(options, beforeDebrief)
  const { verdict, overBudget, file, notes = [] } = result.report
  const isGoodNews = verdict === 'passed' || overBudget !== undefined
  if (!isGoFile(file) || !isGoodNews) return result
  const note = { id: 'races-unchecked', message: uncheckedRacesNote } as const
  return { ...result, report: { ...result.report, notes: [...notes, note] } }
}
