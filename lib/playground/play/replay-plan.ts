import { buildLiveNetworkView } from '../../analysis/propagation/network-view.ts'
import { type Agreement, getAgreement } from '../../analysis/replicas/agreement.ts'
import { compareReplicas } from '../../analysis/replicas/compare.ts'
import { areEqual } from '../../analysis/replicas/model.ts'
import type { Task } from '../../course/track/task.ts'
import { type Attempt, confirmAttempt } from '../../grading/evaluate/isolated-reads.ts'
import { explainBuildError, explainExit } from '../../report/fatal-error.ts'
import type { FatalError } from '../../report/report.ts'
import { Run } from '../../rules/checks/run.ts'
import { selectExecution } from '../../rules/grader/execution.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { listConvergenceModels } from '../../rules/grader/replica-rules.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import { findExcludedFault } from '../../rules/scenarios/fault-model.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { type Fault, observesReplicas, type Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'

export type PlanOutcome =
  | Exclude<Agreement, { kind: 'differ' }>
  /** This isn't a failure. Either the task doesn't require convergence after the `excuse`, or we can't tell if it does. */
  | { kind: 'differ'; excuse?: Fault }
  | { kind: 'error'; error: FatalError }
  | { kind: 'unreadable'; node: string; detail: string }
  /** The task requires convergence, and the replicas differ after its deadline, or before it. */
  | { kind: 'diverged' | 'unsettled' }

/** `featuredRun` and `bundle` are undefined if the program doesn't build. */
export type PlanReplay = { outcome: PlanOutcome; featuredRun?: Trace; bundle?: Bundle }

/** Runs a free-form plan. The task's checks don't apply, because each assumes the workload of its own scenarios. */
export async function replayPlan(
  sandbox: ProgramRunner,
  { grader, ...program }: { task: Task; grader: Grader; file: string },
  plan: Plan,
): Promise<PlanReplay> {
  const bundled = await bundleProgram(program.file)
  if (bundled.kind === 'build-error')
    return { outcome: { kind: 'error', error: explainBuildError(bundled.error, program.file) } }
  const { bundle } = bundled
  const [trace] = (await runBundle(sandbox, bundle, [plan])) as [Trace]
  const error = await explainExit(new Run(trace), bundle, { ...program, execution: selectExecution(bundled) })
  return { outcome: error ? { kind: 'error', error } : getOutcome(trace, grader), featuredRun: trace, bundle }
}

/** Like `replayPlan`, but confirms a failure that the observer's reads could explain, as a grading does. */
export async function replayAndConfirm(
  sandbox: ProgramRunner,
  program: { task: Task; grader: Grader; file: string },
  plan: Plan,
): Promise<PlanReplay> {
  const first = await replayPlan(sandbox, program, plan)
  if (first.featuredRun === undefined) return first
  const toAttempt = (replay: PlanReplay): Attempt & { replay: PlanReplay } => ({
    replay,
    run: new Run(replay.featuredRun as Trace),
    hasFailed: isFailedOutcome(replay.outcome),
    lateAt: replay.outcome.kind === 'diverged' ? plan.until : undefined,
  })
  const confirmed = await confirmAttempt(toAttempt(first), async (other) =>
    toAttempt(await replayPlan(sandbox, program, other)),
  )
  return confirmed.replay
}

export function isFailedOutcome({ kind }: PlanOutcome): boolean {
  return kind === 'error' || kind === 'unreadable' || kind === 'diverged' || kind === 'rejected'
}

/** What the playground shows at the end of the run. */
function getOutcome(trace: Trace, grader: Grader): PlanOutcome {
  const { plan } = trace
  const unreadable = trace.events.find((event) => event.kind === 'unreadable')
  if (unreadable && observesReplicas(plan))
    return { kind: 'unreadable', node: unreadable.node, detail: unreadable.detail }
  const network = buildLiveNetworkView(trace)
  const { end } = network.propagation
  const agreement = getAgreement(network, end)
  if (agreement.kind !== 'differ') return agreement
  const models = listConvergenceModels(grader)
  const hasUnknownRequest = plan.operations.some(({ body }) => !Object.hasOwn(grader.contract, body.type))
  if (models.length === 0 || hasUnknownRequest) return { kind: 'differ' }
  const excluded = findExcludedFault(models, plan)
  if (excluded) return { kind: 'differ', excuse: excluded }
  const { items, running } = compareReplicas(network, end)
  const excuses: (Fault | undefined)[] = []
  for (const { entries, read } of items.filter(({ replicas }) => !areEqual(replicas)))
    for (const node of running) {
      const { mark } = read(node)
      // A latency limit holds only on its own scenario's network.
      if (mark === undefined || mark === 'late') continue
      excuses.push(entries[0] && grader.excuseMissingValue?.(plan, node, entries[0].value))
    }
  if (excuses.includes(undefined)) return { kind: 'diverged' }
  const [excuse] = excuses
  return excuse ? { kind: 'differ', excuse } : { kind: 'unsettled' }
}
