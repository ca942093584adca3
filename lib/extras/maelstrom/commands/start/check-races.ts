import type { CliContext } from '../../../../cli/process/context.ts'
import { UserError } from '../../../../common/user-error.ts'
import { defaultSeed } from '../../../../course/track/default-seed.ts'
import { findPackageRoot } from '../../../../course/track/root.ts'
import { loadGrader } from '../../../../rules/grader/load-grader.ts'
import type { RaceCheckOutcome, RaceCheckService } from '../../../../tui/kit/store/race-check.ts'
import { listRaceWorkloads } from '../../grading/data-races.ts'
import { prepareRaceCheck } from '../../workloads/race-check.ts'
import { describeRaceCheck, type RaceCheck } from '../../workloads/race-outcome.ts'
import { openProcesses } from '../open-processes.ts'

/** The build's own message is about `--race` and a verdict, and the UI has neither. */
const missingDetectorMessage = `Go couldn't build its race detector, which needs a 64-bit Go and a C compiler.
On Linux, install one as with \`apt install build-essential\`. On macOS, run \`xcode-select --install\`. On Windows, put mingw-w64's gcc on your PATH.`

/** The check of `grade --race`, without the grading. */
export async function checkRaces(
  context: Pick<CliContext, 'cwd' | 'now' | 'onExit'>,
  ...[{ task, file }, signal, onStage]: Parameters<RaceCheckService>
): Promise<RaceCheckOutcome> {
  signal.throwIfAborted()
  // The UI outlives the check, so the processes and the executable can't wait for the command to end.
  const cleanUps = new DisposableStack()
  const close = (): void => cleanUps.dispose()
  const onExit = (cleanUp: () => void): void => (cleanUps.disposed ? cleanUp() : cleanUps.defer(cleanUp))
  signal.addEventListener('abort', close)
  context.onExit(close)
  try {
    const check = await prepareRaceCheck(
      { kind: 'source', file, args: [] },
      {
        cwd: context.cwd,
        onExit,
        openProcesses(command) {
          signal.throwIfAborted()
          onStage('running')
          return openProcesses(command, { now: context.now, onExit })
        },
      },
    )
    return toOutcome(await check(listRaceWorkloads(await loadGrader(findPackageRoot(), task), defaultSeed)))
  } catch (error) {
    if (error instanceof UserError && error.code === 'no-race-detector')
      return { kind: 'unfinished', message: missingDetectorMessage }
    throw error
  } finally {
    close()
  }
}

function toOutcome(check: RaceCheck): RaceCheckOutcome {
  switch (check.kind) {
    case 'race':
      return check
    case 'no-race':
      return { kind: 'no-race', message: describeRaceCheck(check) }
    case 'unfinished':
      return { kind: 'unfinished', message: `The run with the race detector failed. ${check.error}` }
  }
}
