import { prepareRaceCheck, type RaceChecker } from '../../maelstrom/race-check.ts'
import type { TestProgram } from '../../maelstrom/run-test.ts'
import { createStatusLine } from '../printing/status-line.ts'
import type { CliContext } from '../process/context.ts'
import { openProcesses } from './open-processes.ts'

/** For `--race`, which runs native code without the sandbox. Throws a UserError if the detector can't be built. */
export function openRaceChecker(program: TestProgram, context: CliContext): Promise<RaceChecker> {
  const showStatus = createStatusLine(context)
  showStatus('Building with the race detector')
  return prepareRaceCheck(program, {
    ...context,
    openProcesses: (command) => openProcesses(command, context),
  }).finally(() => showStatus(''))
}
