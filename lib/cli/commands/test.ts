import { getExitReason } from '../../grading/grade/exit-reason.ts'
import { explainTestRun } from '../../grading/workloads/explain.ts'
import { buildTestPlan } from '../../grading/workloads/plan.ts'
import { computeTestResults } from '../../grading/workloads/results.ts'
import {
  type NemesisName,
  nemesisNames,
  type TestSettings,
  type TopologyName,
  type WorkloadName,
} from '../../grading/workloads/settings.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Latency } from '../../simulator/trace/plan.ts'
import { sanitize } from '../../ui/text/text.ts'
import { renderTestResults } from '../../ui/text/workload/results-text.ts'
import type { Invocation } from '../command.ts'
import type { CliOptions } from '../options.ts'
import { runTest } from '../run-test.ts'

export async function run({ args, options, context }: Invocation): Promise<number> {
  const { bin = [], json, real = false, open } = options
  if (bin.length === 0) throw new UserError('no-program', noProgram)
  if (open && !context.interactive) throw new UserError('no-terminal', noTerminal)
  const settings = settingsOf(options)
  const availability = availabilityOf(options.availability)
  const startedAt = context.now()
  const { trace, lateMs, file } = await runTest([...bin, ...args], buildTestPlan(settings), real, context)
  context.signal.throwIfAborted()
  for (const event of options.logStderr ? trace.events : [])
    if (event.kind === 'log') context.writeStderr(`${event.node}: ${sanitize(event.text)}\n`)
  const results = computeTestResults(trace, availability)
  const took = context.now() - startedAt
  const ending = getExitReason(trace.end, file, { isRealTime: lateMs !== undefined })
  const shown =
    open || results.valid !== true ? explainTestRun(trace, results, lateMs !== undefined) : { trace }
  const code = open
    ? await (await import('../open-test-run.ts')).openTestRun({ ...shown, results, ending }, context)
    : 0
  const found = { problem: ending?.problem, reason: shown.reason, lateMs }
  if (json) context.print(JSON.stringify({ ...results, ...found }, null, 2))
  else context.print(...renderTestResults(results, { ...found, settings, elapsedMs: took }, context.style))
  if (context.interactive && !open && !json) context.print('', seeIt)
  return code || (results.valid === true ? 0 : 1)
}

function availabilityOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const share = text === 'total' ? 1 : Number(text)
  if (share >= 0 && share <= 1) return share
  throw new UserError('bad-availability', badAvailability(text))
}

function settingsOf(options: CliOptions): TestSettings {
  const { workload, nodeCount = 5, timeLimit = 10, rate = 5, latency = 0, latencyDist = 'constant' } = options
  const { topology = 'grid', nemesis = '', nemesisInterval = 10, seed = 1, loss = 0, duplicate = 0 } = options
  if (workload === undefined) throw new UserError('no-workload', noWorkload)
  return {
    ...{ workload: workload as WorkloadName, topology: topology as TopologyName },
    ...{
      nodes: nodeCount,
      clients: clientsOf(options.concurrency ?? '1n', nodeCount),
      rate,
      loss,
      duplicate,
      seed,
    },
    ...{ timeLimitMs: timeLimit * 1000, nemesisIntervalMs: nemesisInterval * 1000 },
    latency: latencyOf(latencyDist, latency),
    nemesis: nemesis
      .split(',')
      .filter((word) => word !== '')
      .map(nemesisOf),
  }
}

function clientsOf(text: string, nodes: number): number {
  const [, count, each] = /^([1-9]\d{0,3})(n?)$/.exec(text) ?? []
  if (count === undefined) throw new UserError('bad-concurrency', badConcurrency(text))
  return Number(count) * (each === 'n' ? nodes : 1)
}

function nemesisOf(word: string): NemesisName {
  const name = nemesisNames.find((one) => one === word)
  if (name === undefined) throw new UserError('bad-nemesis', badNemesis(word))
  return name
}

function latencyOf(name: string, ms: number): Latency {
  switch (name) {
    case 'uniform':
      return { kind: 'uniform', min: 0, max: 2 * ms }
    case 'exponential':
      return { kind: 'exponential', mean: ms }
    default:
      return { kind: 'constant', ms }
  }
}

const noProgram = 'Name the program to test: npx workbench test -w broadcast --bin main.go'
const noWorkload = 'Say what the program is for, such as `-w broadcast`.'
const badConcurrency = (text: string) =>
  `--concurrency is a number of clients, or so many for each node, as in 4n; "${text}" is neither.`
const badNemesis = (word: string) => `There is no fault "${word}". There are ${nemesisNames.join(', ')}.`
const badAvailability = (text: string) =>
  `--availability is "total" or a number from 0 to 1; "${text}" is neither.`
const noTerminal = '--open needs a terminal. Leave it out to print the results.'
const seeIt = 'To step through the run, add --open.'
