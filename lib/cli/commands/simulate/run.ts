import { setImmediate } from 'node:timers/promises'
import { reproduceDemers } from '../../../demos/epidemic/reproduce-demers.ts'
import { createRng } from '../../../simulator/random.ts'
import { demersPaper } from '../../../theory/epidemic/demers.ts'
import type { EpidemicConfig, EpidemicResult } from '../../../theory/epidemic/epidemic.ts'
import { assumedPaperRuns } from '../../../theory/epidemic/paper-comparison.ts'
import type { RumorConfig } from '../../../theory/epidemic/rumor.ts'
import { iterateEpidemic } from '../../../theory/epidemic/run-epidemic.ts'
import { RumorSimulation } from '../../../theory/epidemic/run-rumor.ts'
import type { CliContext } from '../../process/context.ts'
import type { SimulateInvocation } from './command.ts'
import { parseSimulationRequest } from './request.ts'

/** The JSON output omits per-node details for larger clusters. */
const maxListedNodes = 1000

export async function run(invocation: SimulateInvocation): Promise<number> {
  const simulation = parseSimulationRequest(invocation.options)
  const { seed = 1 } = invocation.options
  if (simulation.kind === 'epidemic') await printEpidemic(simulation.epidemic, seed, invocation)
  else if (simulation.kind === 'rumor') await printRumor(simulation.rumor, seed, invocation)
  else await printDemers(simulation.runs, seed, invocation)
  return 0
}

async function printEpidemic(
  epidemic: EpidemicConfig,
  seed: number,
  { options, context }: SimulateInvocation,
) {
  const result = await runToCompletion(iterateEpidemic(epidemic, createRng(seed, 'epidemic')), context)
  if (options.json) context.printJson(epidemicToJson(epidemic, seed, result))
  else {
    const { renderEpidemic } = await import('../../../ui/text/epidemic/epidemic-text.ts')
    context.print(...renderEpidemic(epidemic, seed, result, context.style))
  }
}

async function printRumor(rumor: RumorConfig, seed: number, { options, context }: SimulateInvocation) {
  const result = await runToCompletion(new RumorSimulation(rumor).cycles(createRng(seed, 'rumor')), context)
  if (options.json) context.printJson({ ...rumor, seed, ...result })
  else {
    const { renderRumor } = await import('../../../ui/text/epidemic/rumor-text.ts')
    context.print(...renderRumor(rumor, seed, result, context.style))
  }
}

async function printDemers(runs: number, seed: number, { options, context }: SimulateInvocation) {
  const rowCount = demersPaper.tables.flatMap(({ rows }) => rows).length
  context.notify(`Simulating ${rowCount} rows of ${runs} runs each. Use --trials to change the run count.`)
  const result = await reproduceDemers(runs, seed, context.signal)
  if (options.json) return context.printJson({ paper: 'demers', ...result })
  const { renderDemersTables } = await import('../../../ui/text/epidemic/demers-text.ts')
  context.print(...renderDemersTables({ ...result, assumedRuns: assumedPaperRuns }, context.style))
}

/** Yields to the event loop between steps, so that Ctrl-C can interrupt. */
async function runToCompletion<Result>(
  steps: Generator<void, Result>,
  { signal }: CliContext,
): Promise<Result> {
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
    await setImmediate()
    signal.throwIfAborted()
  }
}

function epidemicToJson(
  { rounds: _, mode, ...epidemic }: EpidemicConfig,
  seed: number,
  result: EpidemicResult,
) {
  const { informed, messages } = result
  const alive = epidemic.nodes - epidemic.crashed
  return {
    model: mode,
    ...epidemic,
    seed,
    rounds: informed.length - 1,
    informed: informed.at(-1),
    coverage: (informed.at(-1) ?? 0) / alive,
    messages: messages.at(-1),
    byRound: informed.map((count, round) => ({ round, informed: count, messages: messages[round] })),
    ...(epidemic.nodes <= maxListedNodes && { learned: listInfections(result) }),
  }
}

/** Lists each informed node with the round and the sender that informed it. The source has no sender. */
function listInfections({ informedInRound, informedBy }: EpidemicResult) {
  return Array.from(informedInRound, (round, node) => ({
    node,
    round,
    from: round === 0 ? null : informedBy[node],
  })).filter(({ round }) => round >= 0)
}
