import type { CliContext } from '../../../cli/process/context.ts'
import { prepareRaceCheck, type RaceChecker } from '../workloads/race-check.ts'
import type { TestProgram } from '../workloads/run-test.ts'
import { openProcesses } from './open-processes.ts'

/** For `--race`, which runs native code without the sandbox. Throws a UserError if the detector can't be built. */
export function openRaceChecker(
  program: TestProgram,
  context: CliContext,
  showStatus: (text: string) => void,
): Promise<RaceChecker> {
  showStatus('Building with the race detector')
  return prepareRaceCheck(program, {
    ...context,
    openProcesses: (command) => openProcesses(command, context),
  }).finally(() => showStatus(''))
}
