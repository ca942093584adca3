import { getExitReason } from '../../grading/grade/exit-reason.ts'
import { explainTestRun } from '../../grading/workloads/explain.ts'
import { buildTestPlan } from '../../grading/workloads/plan.ts'
import { computeTestResults } from '../../grading/workloads/results.ts'
import { runTest } from '../../grading/workloads/run-test.ts'
import {
  type NemesisName,
  nemesisNames,
  type TestSettings,
  type TopologyName,
  type WorkloadName,
} from '../../grading/workloads/settings.ts'
import { listUnsupportedFaults } from '../../runtime/process/unsupported-faults.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Latency } from '../../simulator/trace/plan.ts'
import { sanitize } from '../../ui/text/text.ts'
import { renderTestResults } from '../../ui/text/workload/results-text.ts'
import type { Invocation } from '../command.ts'
import { openProcesses } from '../open-processes.ts'
import { openSandbox } from '../open-sandbox.ts'
import type { CliOptions } from '../options.ts'
import { createStatusLine } from '../status-line.ts'

export async function run({ args, options, context }: Invocation): Promise<number> {
  const { bin = [], json, real = false, open } = options
  if (bin.length === 0)
    throw new UserError('no-program', 'Specify a program: npx workbench test -w broadcast --bin main.go')
  if (open && !context.interactive)
    throw new UserError('no-terminal', '--open needs a terminal. Omit it to print the results.')
  const settings = parseSettings(options)
  const availability = parseAvailability(options.availability)
  const startedAt = context.now()
  const { trace, lateMs, file } = await runTest([...bin, ...args], buildTestPlan(settings), {
    ...context,
    forceRealTime: real,
    openSandbox: () => openSandbox(context),
    openProcesses: (command) => openProcesses(command, context),
    showStatus: createStatusLine(context),
  })
  context.signal.throwIfAborted()
  for (const event of options.logStderr ? trace.events : [])
    if (event.kind === 'log') context.writeStderr(`${event.node}: ${sanitize(event.text)}\n`)
  const results = computeTestResults(trace, availability)
  const elapsedMs = context.now() - startedAt
  const exitReason = getExitReason(trace.end, file, { isRealTime: lateMs !== undefined })
  const explanation =
    open || results.valid !== true ? explainTestRun(trace, results, lateMs !== undefined) : { trace }
  const uiExitCode = open
    ? await (await import('../open-test-run.ts')).openTestRun(
        { ...explanation, results, exitReason, file: lateMs === undefined ? file : undefined },
        context,
      )
    : 0
  const unsupportedFaults = lateMs === undefined ? [] : listUnsupportedFaults(process.platform)
  const uninjectedFaults = unsupportedFaults.filter((fault) =>
    settings.nemesis.some((name) => name === fault),
  )
  const details = { problem: exitReason?.problem, reason: explanation.reason, lateMs, uninjectedFaults }
  if (json) context.printJson({ ...results, ...details })
  else context.print(...renderTestResults(results, { ...details, settings, elapsedMs }, context.style))
  if (context.interactive && !open && !json) context.print('', 'To step through the run, add --open.')
  return uiExitCode || (results.valid === true ? 0 : 1)
}

function parseAvailability(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const fraction = text === 'total' ? 1 : Number(text)
  if (fraction >= 0 && fraction <= 1) return fraction
  throw new UserError('bad-availability', `--availability must be "total" or from 0 to 1, but got "${text}".`)
}

function parseSettings(options: CliOptions): TestSettings {
  const { workload, nodeCount = 5, timeLimit = 10, rate = 5, latency = 0, latencyDist = 'constant' } = options
  const { topology = 'grid', nemesis = '', nemesisInterval = 10, seed = 1, loss = 0, duplicate = 0 } = options
  if (workload === undefined) throw new UserError('no-workload', 'Specify a workload, such as -w broadcast.')
  return {
    workload: workload as WorkloadName,
    topology: topology as TopologyName,
    nodes: nodeCount,
    clients: parseConcurrency(options.concurrency ?? '1n', nodeCount),
    rate,
    loss,
    duplicate,
    seed,
    timeLimitMs: timeLimit * 1000,
    nemesisIntervalMs: nemesisInterval * 1000,
    latency: parseLatency(latencyDist, latency),
    nemesis: nemesis
      .split(',')
      .filter((word) => word !== '')
      .map(parseNemesis),
  }
}

function parseConcurrency(text: string, nodes: number): number {
  const [, count, suffix] = /^([1-9]\d{0,3})(n?)$/.exec(text) ?? []
  if (count === undefined)
    throw new UserError(
      'bad-concurrency',
      `--concurrency must be a client count, such as 4, or a count per node, such as 4n, but got "${text}".`,
    )
  return Number(count) * (suffix === 'n' ? nodes : 1)
}

function parseNemesis(word: string): NemesisName {
  const name = nemesisNames.find((candidate) => candidate === word)
  if (name === undefined)
    throw new UserError('bad-nemesis', `Unknown fault "${word}". Choose from ${nemesisNames.join(', ')}.`)
  return name
}

function parseLatency(name: string, ms: number): Latency {
  switch (name) {
    case 'uniform':
      return { kind: 'uniform', min: 0, max: 2 * ms }
    case 'exponential':
      return { kind: 'exponential', mean: ms }
    default:
      return { kind: 'constant', ms }
  }
}
