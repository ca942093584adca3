// The simulator runs one goroutine at a time, so only real processes can show a data race.

import { isGoFile } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { getExitReason } from '../../../report/exit-reason.ts'
import { buildNative } from '../../../runtime/build/go-build.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { TimedTrace } from '../../../simulator/trace/trace.ts'
import { indexTrace, type Operation } from '../../../simulator/trace/trace-index.ts'
import { removeUnsupportedFaults } from '../processes/unsupported-faults.ts'
import { burstClusterSize, burstRequests, toBurstPlan } from './bursts.ts'
import { isOverloaded } from './overload.ts'
import { buildTestPlan } from './plan.ts'
import type { RaceCheck } from './race-outcome.ts'
import {
  createCutoffFinder,
  createExecutablePath,
  type TestContext,
  type TestProgram,
  toUserError,
} from './run-test.ts'
import type { TestSettings } from './settings.ts'
import type { Validity } from './workload-result.ts'

/**
 * Sends a workload's requests to real processes, in bursts. A workload is a list of plans for `toBurstPlan`, and the next
 * one is tried only if the nodes don't survive this one.
 */
export type RaceChecker = (workloads: Plan[][]) => Promise<RaceCheck>

/** `unchecked` is for Go source without `--race`. */
export type TestRaceCheck = RaceCheck | { kind: 'unchecked' }

/** The race detector multiplies the cost of each process. */
const maxNodes = 25
/** A node that runs a little late misses only the last bursts. */
const minAnsweredFraction = 0.75

/** A test's workload on a small cluster, and then at its own size, for a program that expects certain nodes. */
export function listRacePlans(settings: TestSettings): Plan[][] {
  const sizes = new Set([burstClusterSize, maxNodes].map((size) => Math.min(size, settings.nodes)))
  return [...sizes].map((nodes) => [
    buildTestPlan({
      ...settings,
      ...(settings.nodeIds && { nodeIds: settings.nodeIds.slice(0, nodes) }),
      nodes,
      clients: nodes,
      timeLimitMs: 1000,
      rate: burstRequests,
    }),
  ])
}

/**
 * Builds a Go program with the race detector. Throws a UserError if it isn't Go source, or if the detector can't be built.
 * An error in the program is thrown only by the checker, so that the simulator's build can report it first.
 */
export async function prepareRaceCheck(
  program: TestProgram,
  context: Pick<TestContext, 'cwd' | 'openProcesses' | 'onExit'>,
): Promise<RaceChecker> {
  if (program.kind !== 'source' || !isGoFile(program.file)) throw createRaceNeedsGoError()
  const { file, args } = program
  const executable = createExecutablePath(context)
  const buildError = await buildNative(file, executable, { detectsRaces: true, onExit: context.onExit })
  async function check(plans: Plan[]): Promise<RaceCheck> {
    // The user's GORACE could send the reports to a file.
    const command = { program: executable, args, cwd: context.cwd, env: { GORACE: '' } }
    const plan = removeUnsupportedFaults(toBurstPlan(plans), process.platform)
    const findCutoff = createCutoffFinder(plan, { isRealTime: true })
    const [result] = await context.openProcesses(command).run([plan], { findCutoff })
    return judgeRaceRun(result as TimedTrace, file)
  }
  return async (workloads) => {
    if (buildError !== undefined) throw toUserError(buildError)
    let first: RaceCheck | undefined
    for (const plans of workloads) {
      const outcome = await check(plans)
      if (outcome.kind !== 'unfinished') return outcome
      first ??= outcome
    }
    return first as RaceCheck
  }
}

/** A race fails a test. A check that didn't finish leaves a valid run without a verdict. */
export function combineWithRaceCheck(valid: Validity, check: TestRaceCheck | undefined): Validity {
  if (check?.kind === 'race') return false
  return check?.kind === 'unfinished' && valid === true ? 'unknown' : valid
}

export function createRaceNeedsGoError(): UserError {
  return new UserError(
    'race-needs-go',
    '--race needs Go source: `test --bin main.go` or `grade --file main.go`. ' +
      'For an executable from `go build -race`, leave it out: any race that it reports is shown.',
  )
}

/** Only a race counts as a failure. Bursts can overload a correct node, which may then give up on a timeout. */
export function judgeRaceRun({ trace, ...timing }: TimedTrace, file: string): RaceCheck {
  const { plan, end } = trace
  if (end.kind === 'data-race') return { kind: 'race', race: end.race }
  const reason = getExitReason(end, file, { isRealTime: true })
  if (reason !== undefined) return { kind: 'unfinished', error: reason.fatalError }
  const answered = indexTrace(trace).operations.filter(
    ({ request, reply }) => reply !== undefined && request.type !== 'topology',
  )
  if (isOverloaded(timing) && !hasHandledBursts(plan, answered))
    return {
      kind: 'unfinished',
      error: "This machine was too busy to send the requests in bursts. Try again when it's idle.",
    }
  if (answered.length === 0) return { kind: 'unfinished', error: 'The nodes answered no request.' }
  return {
    kind: 'no-race',
    nodes: plan.nodes.length,
    requests: answered.length,
    durationMs: Math.round(end.at / 100) * 100,
  }
}

/** Whether the nodes answered most requests, and ran between most bursts. A stall merges bursts, or leaves them unsent. */
function hasHandledBursts({ operations }: Plan, answered: Operation[]): boolean {
  const planned = operations.filter(({ isSetup }) => !isSetup)
  const burstTimes = [...new Set(planned.map(({ at }) => at))]
  const handled = new Set(
    answered.flatMap(({ reply }) => burstTimes.findLast((at) => reply && at <= reply.at) ?? []),
  )
  return answered.length >= minAnsweredFraction * planned.length && handled.size > burstTimes.length / 2
}
