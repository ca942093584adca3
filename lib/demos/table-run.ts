import {
  buildExampleHistory,
  type ExampleHistory,
  type ExampleViolation,
} from '../analysis/history/example-history.ts'
import { buildNetworkView, hasReplicaState, type NetworkView } from '../analysis/propagation/network-view.ts'
import { findPackageRoot } from '../course/track/root.ts'
import type { Task } from '../course/track/task.ts'
import { evaluateCheck, listViolations } from '../grading/evaluate/evaluate.ts'
import { runAndCheck } from '../grading/evaluate/run-and-check.ts'
import { runProblemDesign } from '../grading/lesson/run-problem.ts'
import { getFailureHeading } from '../report/failure-heading.ts'
import { explainBuildError, explainExit } from '../report/fatal-error.ts'
import type { FatalError } from '../report/report.ts'
import { afterMalformedReply } from '../rules/checks/requests/replies.ts'
import type { Run } from '../rules/checks/run.ts'
import { selectExecution } from '../rules/grader/execution.ts'
import type { Grader } from '../rules/grader/grader.ts'
import { toIntegerGrader } from '../rules/grader/integer-grader.ts'
import { loadGrader } from '../rules/grader/load-grader.ts'
import { buildSeededPlan } from '../rules/grader/planned-runs.ts'
import { bundleProgram, hashBundle } from '../runtime/kinds/bundle.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'

/** Every kind but `own` is a reason to run our solution. */
export type TableProgram = { kind: 'own' | 'reference' | 'stub' | 'no-workspace'; file: string }

export type TableRun =
  | {
      kind: 'finished'
      /** The program that ran, hashed as in a report. */
      programHash: string
      network: NetworkView
      setup: string
      solutionNote?: string | undefined
      table: ExampleHistory
      comparison: ExampleComparison
    }
  | { kind: 'error'; error: FatalError }
  /** A table of empty cells would claim that the nodes have nothing. */
  | { kind: 'unreadable'; node: string; detail: string }
  | { kind: 'no-state' }

/** The example's metrics, for the program that ran. `measureEarlierDesign` has the figures to compare them with. */
type ExampleComparison = {
  headings: string[]
  earlierDesign: string
  baseline: Baseline
  current: string[]
}

/** The run of the earlier design that has the same seed and values as a run of the example. */
export type Baseline = { task: Task; seed: number; integersOnly: boolean }

/** Runs the program on the task's example, which the grader must have. It reaches no verdict. */
export async function runForTable(
  { task, grader, file }: { task: Task; grader: Grader; file: string },
  seed: number,
  sandbox: ProgramRunner,
): Promise<TableRun> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') return { kind: 'error', error: explainBuildError(bundled.error, file) }
  const execution = selectExecution(bundled)
  const subject = { program: bundled.bundle, grader: execution.adaptGrader(grader), sandbox, execution }
  const { example, integersOnly = false } = subject.grader
  if (example === undefined) throw new Error(`Task ${task.number} has no example.`)
  const { run } = await runAndCheck(subject, buildSeededPlan({ name: 'example', plan: example.plan }, seed))
  const error = await explainExit(run, bundled.bundle, { task, file, execution })
  if (error) return { kind: 'error', error }
  const unreadable = run.trace.events.find((event) => event.kind === 'unreadable')
  if (unreadable) return { kind: 'unreadable', node: unreadable.node, detail: unreadable.detail }
  const network = buildNetworkView(run.trace)
  if (!hasReplicaState(network)) return { kind: 'no-state' }
  const { setup, solutionNote, metrics, earlierDesign } = example
  const comparison = {
    headings: metrics.map(({ heading }) => heading),
    earlierDesign,
    baseline: { task, seed, integersOnly },
    current: metrics.map(({ measure }) => measure(run)),
  }
  const table = buildExampleHistory(network, example.table ?? {}, findBrokenRule(subject.grader, run))
  return {
    kind: 'finished',
    programHash: hashBundle(bundled),
    network,
    setup,
    solutionNote,
    table,
    comparison,
  }
}

/** The example's metrics for the problem's design. Only a table's ending needs them, so its first row doesn't wait. */
export async function measureEarlierDesign(
  { task, seed, integersOnly }: Baseline,
  sandbox: ProgramRunner,
): Promise<string[]> {
  const grader = await loadGrader(findPackageRoot(), task)
  const { example, problem } = integersOnly ? toIntegerGrader(grader) : grader
  if (example === undefined || problem === undefined) return []
  const run = await runProblemDesign(task, problem, seed, sandbox)
  return example.metrics.map(({ measure }) => measure(run))
}

function findBrokenRule(
  { checks, example, featuredScenario }: Grader,
  run: Run,
): ExampleViolation | undefined {
  const findings = checks
    .filter(({ id }) => example?.checks?.includes(id))
    .map((check) => ({ check, finding: evaluateCheck(check, run) }))
  const [first] = listViolations({ run, findings })
  if (first === undefined) return undefined
  // The example's checks misread a malformed reply, so a grading would have skipped them.
  const protocolFindings = checks
    .filter(({ id, scenarios }) => id === 'protocol' && scenarios.includes(featuredScenario))
    .map((check) => ({ check, finding: evaluateCheck(check, run) }))
  const malformed = listViolations({ run, findings: protocolFindings }).find(
    ({ failingRun }) => failingRun.finding.skipsLaterChecks === afterMalformedReply,
  )
  const { check, failingRun } = malformed ?? first
  const { at, message, reason } = failingRun.finding
  return { at, rule: getFailureHeading({ ...check, reason }), message }
}
