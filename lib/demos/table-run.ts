import { buildNetworkView, hasReplicaState, type NetworkView } from '../analysis/propagation/network-view.ts'
import { type SpreadSummary, summarizeSpread } from '../analysis/table/spread.ts'
import type { Task } from '../course/track/task.ts'
import { hasFailed } from '../grading/evaluate/evaluate.ts'
import { runAndCheckAll } from '../grading/evaluate/run-and-check.ts'
import { explainBuildError, explainExit, type FatalError } from '../report/fatal-error.ts'
import { selectExecution } from '../rules/grader/execution.ts'
import type { Grader } from '../rules/grader/grader.ts'
import { buildSeededPlan } from '../rules/grader/planned-runs.ts'
import { toRunSeed } from '../rules/scenarios/run-seeds.ts'
import { bundleProgram } from '../runtime/build/bundle.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import type { Plan } from '../simulator/trace/plan.ts'

/** Every kind but `own` is a reason to run our solution. */
export type TableProgram = { kind: 'own' | 'reference' | 'stub' | 'no-workspace'; file: string }

export type TableRun =
  | { kind: 'finished'; network: NetworkView; passesChecks: boolean; spread: SpreadSummary }
  | { kind: 'error'; error: FatalError }
  /** A table of empty cells would claim that the nodes have nothing. */
  | { kind: 'unreadable'; node: string; detail: string }
  | { kind: 'no-state' }

/**
 * The task's featured scenario, or else, if that's too heavy to wait for, the cluster with the fewest requests. The grader
 * must have a replica model.
 */
export function planTableRun({ scenarios, featuredScenario }: Grader, seed: number): Plan {
  const light = scenarios.filter(({ isHeavy, limit, faultModel }) => !isHeavy && !limit && !faultModel)
  const featured = light.find(({ name }) => name === featuredScenario)
  const [plan] = (featured ? [featured] : light)
    .map((scenario) => buildSeededPlan(scenario, toRunSeed(seed, 0)))
    .filter(({ nodes, replicas }) => nodes.length > 1 && replicas)
    .sort((a, b) => a.operations.length - b.operations.length)
  if (plan === undefined) throw new Error('The task has no light scenario with replicas.')
  return plan
}

/** Runs the program as a grading would, but reaches no verdict. */
export async function runForTable(
  { task, grader, file }: { task: Task; grader: Grader; file: string },
  seed: number,
  sandbox: ProgramRunner,
): Promise<TableRun> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') return { kind: 'error', error: explainBuildError(bundled.error, file) }
  const execution = selectExecution(bundled)
  const subject = { program: bundled.bundle, grader: execution.adaptGrader(grader), sandbox, execution }
  const [evaluation] = await runAndCheckAll(subject, [planTableRun(grader, seed)])
  if (evaluation === undefined) throw new Error('The sandbox returned no trace')
  const { run } = evaluation
  const error = await explainExit(run, bundled.bundle, { task, file, execution })
  if (error) return { kind: 'error', error }
  const unreadable = run.trace.events.find((event) => event.kind === 'unreadable')
  if (unreadable) return { kind: 'unreadable', node: unreadable.node, detail: unreadable.detail }
  const network = buildNetworkView(run.trace)
  if (!hasReplicaState(network)) return { kind: 'no-state' }
  const passesChecks = !hasFailed(evaluation)
  return { kind: 'finished', network, passesChecks, spread: summarizeSpread(network, passesChecks) }
}
