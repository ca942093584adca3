import { readFile } from 'node:fs/promises'
import path from 'node:path'
import type { Task } from '../course/track/task.ts'
import { hasLargeMessages, isHeavyTraffic } from '../rules/checks/network/heavy-traffic.ts'
import { isStorm } from '../rules/checks/network/storms.ts'
import type { Run } from '../rules/checks/run.ts'
import type { Execution } from '../rules/grader/execution.ts'
import type { BuildError, Bundle } from '../runtime/program/bundle.ts'
import { readCodeFrame } from '../runtime/program/source-location.ts'
import { describeExitContext } from './exit-context.ts'
import { getExitReason } from './exit-reason.ts'
import { describeLimit } from './limit-reached.ts'
import type { FatalError } from './report.ts'
import { runIdForPlan } from './run-id.ts'
import { explainInconclusiveRun } from './stopped-run.ts'

export const disturbedByReads: FatalError = {
  verdict: 'inconclusive',
  isDisturbed: true,
  fatalError:
    'The workbench reads each node after every event, and your program failed only with those reads. ' +
    'A read may restart one of your timers, as it would with `time.After` in a `select` that also serves reads. ' +
    "So we couldn't tell whether the program is correct. " +
    'Use a timer that requests never restart, such as a ticker, or grade the program as real processes, with `--real`.',
}

export const disturbedByClock: FatalError = {
  verdict: 'inconclusive',
  isDisturbed: true,
  fatalError:
    "The workbench reads each node after every event, and those reads see a wall clock that is up to 1 ms from the node's own. " +
    "That difference made a check fail, so we couldn't tell whether the program is correct. " +
    'Order reads and writes with a counter instead of `time.Now`, or grade the program as real processes, with `--real`.',
}

export const floodedByReads: FatalError = {
  verdict: 'inconclusive',
  isDisturbed: true,
  fatalError:
    'The workbench reads each node after every event, and those reads made your nodes send more messages than it can simulate. ' +
    "So we couldn't tell whether the program is correct. Don't let a read set a timer that sends messages.",
}

export function explainBuildError(error: BuildError, file: string): FatalError {
  const { message, location, frame, isUnsupported, needsRuntime } = error
  return {
    verdict: 'build-error',
    fatalError: message,
    ...(location?.file === file && { line: location.line }),
    // A package's source doesn't help a learner to do without a feature.
    ...(frame !== undefined && (!isUnsupported || location?.file === file) && { frame }),
    ...(isUnsupported && { isUnsupported }),
    ...(needsRuntime && { needsRuntime }),
  }
}

export async function explainExit(
  run: Run | undefined,
  bundle: Bundle,
  { task, file, execution }: { task: Task; file: string; execution: Execution },
): Promise<FatalError | undefined> {
  if (run === undefined) return undefined
  const { trace } = run
  const reason = getExitReason(trace.end, file, {
    isRealTime: !execution.isRepeatable,
    isStorm: isStorm(run),
    hasLargeMessages: hasLargeMessages(run),
  })
  if (reason === undefined) return undefined
  const { plan, end } = trace
  const endedIn = {
    scenario: plan.scenario,
    seed: plan.seed,
    replay: runIdForPlan(task.number, plan),
    circumstances: reason.isUnsupported ? [] : [...describeExitContext(trace), ...describeLimit(plan)],
  }
  if (isHeavyTraffic(run))
    return {
      verdict: 'inconclusive',
      ...explainInconclusiveRun(run),
      endedIn: { ...endedIn, circumstances: [] },
    }
  if (!('location' in end)) return { ...reason, endedIn }
  const { line, column } = end.location
  const failed = path.resolve(bundle.file, '..', end.location.file)
  // A script's location has only a base name, so a location in an imported file appears only in `fatalError`.
  if (failed !== bundle.file && bundle.kind !== 'go') return { ...reason, endedIn }
  const frame = await readCodeFrame({ file: failed, line, column })
  const source = await readFile(failed, 'utf8').catch(() => undefined)
  return {
    ...reason,
    endedIn,
    ...(failed === file && { line }),
    ...(frame !== undefined && { frame }),
    sourceLine: source?.split('\n')[line - 1]?.trim(),
  }
}
