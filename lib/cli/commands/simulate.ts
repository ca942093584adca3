import { setImmediate } from 'node:timers/promises'
import { createRng } from '../../simulator/random.ts'
import type { EpidemicConfig, EpidemicResult } from '../../theory/epidemic/epidemic.ts'
import type { RumorConfig } from '../../theory/epidemic/rumor.ts'
import { iterateEpidemic } from '../../theory/epidemic/run-epidemic.ts'
import { RumorSimulation } from '../../theory/epidemic/run-rumor.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { reproduceDemers } from '../reproduce-demers.ts'
import { parseSimulationRequest } from '../simulation-request.ts'

/** Unless another is asked for. */
const usualSeed = 1
/** Beyond, nobody reads who learned from whom. */
const mostListed = 1000

export async function run({ options, context }: Invocation): Promise<number> {
  const simulation = parseSimulationRequest(options)
  const { seed = usualSeed, json = false } = options
  switch (simulation.kind) {
    case 'epidemic':
      await spread(simulation.epidemic, seed, json, context)
      break
    case 'rumor':
      await spreadRumor(simulation.rumor, seed, json, context)
      break
    case 'demers':
      await reproduceDemers(simulation.runs, seed, json, context)
      break
  }
  return 0
}

async function spread(
  epidemic: EpidemicConfig,
  seed: number,
  json: boolean,
  context: CliContext,
): Promise<void> {
  const course = await finish(iterateEpidemic(epidemic, createRng(seed, 'epidemic')), context)
  if (json) context.print(JSON.stringify(jsonEpidemic(epidemic, seed, course), null, 2))
  else {
    const { renderEpidemic } = await import('../../ui/text/epidemic/epidemic-text.ts')
    context.print(...renderEpidemic(epidemic, seed, course, context.style))
  }
}

async function spreadRumor(
  rumor: RumorConfig,
  seed: number,
  json: boolean,
  context: CliContext,
): Promise<void> {
  const course = await finish(new RumorSimulation(rumor).cycles(createRng(seed, 'rumor')), context)
  if (json) context.print(JSON.stringify({ ...rumor, seed, ...course }, null, 2))
  else {
    const { renderRumor } = await import('../../ui/text/epidemic/rumor-text.ts')
    context.print(...renderRumor(rumor, seed, course, context.style))
  }
}

/** Goes on to the end, looking after each step whether somebody has interrupted. */
async function finish<Result>(steps: Generator<void, Result>, { signal }: CliContext): Promise<Result> {
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
    await setImmediate()
    signal.throwIfAborted()
  }
}

function jsonEpidemic(
  { rounds: _, mode, ...epidemic }: EpidemicConfig,
  seed: number,
  course: EpidemicResult,
) {
  const { informed, messages } = course
  const alive = epidemic.nodes - epidemic.crashed
  return {
    ...{ model: mode, ...epidemic, seed, rounds: informed.length - 1 },
    informed: informed.at(-1),
    coverage: (informed.at(-1) ?? 0) / alive,
    messages: messages.at(-1),
    byRound: informed.map((number, round) => ({ round, informed: number, messages: messages[round] })),
    ...(epidemic.nodes <= mostListed && { learned: learnedBy(course) }),
  }
}

/** By node, in which round it learned and from whom; the source from nobody. */
function learnedBy({ learnedIn, from }: EpidemicResult) {
  return Array.from(learnedIn, (round, node) => ({
    node,
    round,
    from: round === 0 ? null : from[node],
  })).filter(({ round }) => round >= 0)
}
