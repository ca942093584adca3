import { buildLiveNetworkView } from '../../analysis/propagation/network-view.ts'
import { rejectsEveryWrite } from '../../analysis/propagation/rejected-writes.ts'
import { getAgreement } from '../../analysis/replicas/agreement.ts'
import { hasIncompleteRead } from '../../analysis/replicas/read-versions.ts'
import type { Task } from '../../course/track/task.ts'
import { explainBuildError, explainExit, type FatalError } from '../../report/fatal-error.ts'
import { Run } from '../../rules/checks/run.ts'
import { selectExecution } from '../../rules/grader/execution.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import { hasUnreadKeys } from '../../simulator/trace/observed-keys.ts'
import { observesReplicas, type Plan } from '../../simulator/trace/plan.ts'
import type { ValueReplicas } from '../../simulator/trace/replica-state.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { observeWrittenKeys } from './setup.ts'

/** How long replicas have to converge after the last request or fault. */
export const settleMs = 5000

/** `nodes` are the live nodes that lack a value that another live node has. */
export type PlanOutcome =
  | { kind: 'error'; error: FatalError }
  | { kind: 'agree' }
  /** The replicas are equal only because they accepted no write. */
  | { kind: 'rejected' }
  | { kind: 'unobserved' }
  | { kind: 'unreadable'; node: string; detail: string }
  /** `unsettled` means that the plan ends too soon to expect agreement. */
  | { kind: 'diverged' | 'unsettled'; nodes: string[] }

/** `featuredRun` and `bundle` are undefined if the program doesn't build. */
export type PlanReplay = { outcome: PlanOutcome; featuredRun?: Trace; bundle?: Bundle }

/** Runs a free-form plan. The task's checks don't apply, because each assumes the workload of its own scenarios. */
export async function replayPlan(
  sandbox: ProgramRunner,
  program: { task: Task; file: string },
  plan: Plan,
): Promise<PlanReplay> {
  const bundled = await bundleProgram(program.file)
  if (bundled.kind === 'build-error')
    return { outcome: { kind: 'error', error: explainBuildError(bundled.error, program.file) } }
  const { bundle } = bundled
  const [trace] = (await runBundle(sandbox, bundle, [observeWrittenKeys(plan)])) as [Trace]
  const error = await explainExit(new Run(trace), bundle, { ...program, execution: selectExecution(bundled) })
  return { outcome: error ? { kind: 'error', error } : compareReplicas(trace), featuredRun: trace, bundle }
}

export function isFailedOutcome({ kind }: PlanOutcome): boolean {
  return kind === 'error' || kind === 'unreadable' || kind === 'diverged' || kind === 'rejected'
}

/** Each live node's observed state at the end of the run. Equal states list their values in the same order. */
export function getReplicaStates(trace: Trace): { [node: string]: Value[] } {
  const { liveNodes, replicaState } = indexTrace(trace)
  const values = [...replicaState.values()]
  const holds = (node: string, { holders, record }: ValueReplicas) =>
    // A membership list need not include the node itself, so only the other nodes' entries for it count.
    trace.plan.chart?.kind === 'members' && record?.node === node
      ? [...holders].some((holder) => holder !== node)
      : holders.has(node)
  const getState = (node: string) =>
    values.filter((replicas) => holds(node, replicas)).map(({ value }) => value)
  return Object.fromEntries(
    trace.plan.nodes.filter((node) => liveNodes.has(node)).map((node) => [node, getState(node)]),
  )
}

function compareReplicas(trace: Trace): PlanOutcome {
  const { plan, events } = trace
  if (!observesReplicas(plan)) return { kind: 'unobserved' }
  // Replicas that can't be read would all look empty, and so agree.
  const unreadable = events.find((event) => event.kind === 'unreadable')
  if (unreadable !== undefined)
    return { kind: 'unreadable', node: unreadable.node, detail: unreadable.detail }
  const states = getReplicaStates(trace)
  const { size } = new Set(Object.values(states).flat())
  const nodes = Object.keys(states).filter((node) => states[node]?.length !== size)
  // Equal values can still have different versions.
  const network = buildLiveNetworkView(trace)
  if (nodes.length > 0 || getAgreement(network, plan.until).kind === 'differ')
    return { kind: plan.until - getLastDisturbance(plan) < settleMs ? 'unsettled' : 'diverged', nodes }
  if (rejectsEveryWrite(new Run(trace), Infinity)) return { kind: 'rejected' }
  return {
    kind: hasUnreadKeys(plan) || hasIncompleteRead({ network, at: plan.until }) ? 'unobserved' : 'agree',
  }
}

/** A latency change doesn't prevent convergence, so it counts only when it starts. */
function getLastDisturbance({ operations, faults }: Plan): number {
  const faultTimes = faults.map((fault) => {
    if (fault.kind === 'crash') return fault.restartAt ?? fault.at
    if ('at' in fault) return fault.at
    return 'to' in fault && fault.kind !== 'latency' ? fault.to : fault.from
  })
  return [...operations.map(({ at }) => at), ...faultTimes].reduce((a, b) => Math.max(a, b), 0)
}
