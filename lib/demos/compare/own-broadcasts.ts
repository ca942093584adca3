import { averageSamples, meanBy } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import {
  measureCoverage,
  measureTraffic,
  measureTrafficRate,
  summarizeLatency,
} from '../../rules/checks/values/metrics.ts'
import { broadcastObserver } from '../../rules/scenarios/broadcast.ts'
import { definePlans } from '../../rules/scenarios/define-plans.ts'
import { broadcastRequest } from '../../rules/scenarios/periodic.ts'
import { pickRandom, randomDistinctValues, toShuffled } from '../../rules/scenarios/sampling.ts'
import { gridTopology } from '../../rules/scenarios/topologies.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import { createRng } from '../../simulator/random.ts'
import type { Fault, PlanDraft } from '../../simulator/trace/plan.ts'
import { createHalvesFault } from './halves.ts'
import {
  listOwnSeeds,
  measureEach,
  type OwnProgramProblem,
  type OwnRunner,
  ownSeedCount,
} from './own-runs.ts'

/** Each node gets one value. Costs cover at least `costMs` from the first value, and idle traffic the `idleMs` after that. */
export const broadcastLoad = {
  side: 4,
  everyMs: 100,
  latencyMs: 10,
  costMs: 5000,
  idleMs: 3000,
  loss: 0.2,
  partitionMs: 3000,
  repairMs: 15_000,
}

export const broadcastFaults = ['loss', 'crash', 'restart', 'partition'] as const
export type BroadcastFault = (typeof broadcastFaults)[number]

/** Means over several seeds, under one condition. */
export type BroadcastCosts = {
  messagesPerValue: number
  bytesPerValue: number
  /** The median time for a value to reach every node. Null if, in some run, most values never did. */
  medianMs: number | null
}

export type BroadcastFigures = {
  /** `loss` is null if a run didn't finish. */
  costs: { faultFree: BroadcastCosts; loss: BroadcastCosts | null }
  /** Per node and second, without faults. */
  idleMessages: number
  /**
   * The fraction of (value, live node) pairs that were delivered. `crash` is the minimum over crashes of the
   * main relays, and `restart` covers only the restarted node. Null if a run didn't finish.
   */
  delivered: { faultFree: number } & Record<BroadcastFault, number | null>
}

const topology = gridTopology(broadcastLoad.side)
const nodes = Object.keys(topology)
/** Part 3 gives a program this long to build its overlay. */
const writesFrom = 1000
const faultsFrom = writesFrom - 50
const faultsTo = faultsFrom + broadcastLoad.partitionMs
const idleFrom = faultsFrom + broadcastLoad.costMs

/** `runs` is the number of runs behind each figure. Each run of `crash` takes down a different relay. */
export async function measureBroadcastProgram(
  run: OwnRunner,
  contract: Contract,
  baseSeed: number,
  runs: number = ownSeedCount,
): Promise<BroadcastFigures | OwnProgramProblem> {
  const { costMs, idleMs, loss, repairMs } = broadcastLoad
  const seeds = listOwnSeeds(baseSeed, runs)
  const faultFree = await measureEach(seeds, async (seed) => {
    const result = await run(seed, buildPlan(contract, seed, [], writesFrom + costMs + idleMs))
    return result && { ...measureRun(result), relays: listRelays(result) }
  })
  if (faultFree === undefined) return 'unfinished'
  if (faultFree.some(({ delivered }) => delivered === 0)) return 'wrong-reads'

  const deadline = faultsTo + repairMs
  const goesQuiet = faultFree.every(({ idleMessages }) => idleMessages === 0)
  /** Most programs that repair a fault do it quickly, so a short run usually saves the long one. */
  async function runFault<Sample extends { delivered: number }>(
    seed: number,
    fault: Fault,
    quickUntil: number,
    measure: (run: Run) => Sample,
  ) {
    const runUntil = async (until: number) => {
      const result = await run(seed, buildPlan(contract, seed, [fault], until))
      return result && measure(result)
    }
    if (goesQuiet) return runUntil(deadline)
    const early = await runUntil(quickUntil)
    return early === undefined || early.delivered === 1 ? early : runUntil(deadline)
  }
  // A random node could be a leaf of the learner's tree, and the busiest node needn't be its center.
  const relays = faultFree.flatMap((sample) => sample.relays)
  const countRelayed = (node: string) => relays.filter((relay) => relay === node).length
  const mainRelays = nodes.toSorted((a, b) => countRelayed(b) - countRelayed(a)).slice(0, runs)
  const measureShare = (result: Run) => ({ delivered: measureCoverage(result) })
  const crashes = await measureEach(mainRelays, (node) =>
    runFault(baseSeed, { kind: 'crash', node, at: faultsFrom }, faultsTo, measureShare),
  )
  const lossy = await measureEach(seeds, (seed) =>
    runFault(seed, { kind: 'loss', from: faultsFrom, to: deadline, probability: loss }, idleFrom, measureRun),
  )
  const restarts = await measureEach(seeds, (seed) => {
    const node = pickRandom(createRng(seed, 'restart'), nodes)
    const fault = { kind: 'crash', node, at: faultsTo - 100, restartAt: faultsTo } as const
    return runFault(seed, fault, idleFrom, (result) => ({ delivered: measureCoverage(result, [node]) }))
  })
  const halves = createHalvesFault(nodes, { from: faultsFrom, to: faultsTo })
  const partitions = await measureEach(seeds, (seed) => runFault(seed, halves, idleFrom, measureShare))
  const getShare = ({ delivered }: { delivered: number }) => delivered
  return {
    costs: { faultFree: averageCosts(faultFree), loss: lossy ? averageCosts(lossy) : null },
    idleMessages: meanBy(faultFree, ({ idleMessages }) => idleMessages),
    delivered: {
      faultFree: meanBy(faultFree, getShare),
      loss: lossy ? meanBy(lossy, getShare) : null,
      crash: crashes ? Math.min(...crashes.map(getShare)) : null,
      restart: restarts ? meanBy(restarts, getShare) : null,
      partition: partitions ? meanBy(partitions, getShare) : null,
    },
  }
}

function buildPlan(contract: Contract, seed: number, faults: Fault[], until: number): PlanDraft {
  const plan = definePlans({
    contract,
    observe: broadcastObserver,
    ...('topology' in contract && { topology }),
  })
  const rng = createRng(seed, 'mine')
  const values = randomDistinctValues(rng, nodes.length)
  const requests = toShuffled(rng, nodes).map((node, index) =>
    broadcastRequest(writesFrom + index * broadcastLoad.everyMs, node, values[index] as number),
  )
  return plan({ nodes, requests, faults, until, latency: { kind: 'constant', ms: broadcastLoad.latencyMs } })
}

function measureRun(run: Run) {
  // A fixed interval would leave out part of a slow program's cost.
  const costsTo = Math.max(idleFrom, run.events('learn').at(-1)?.at ?? 0)
  return {
    ...measureTraffic(run, faultsFrom, costsTo),
    idleMessages: measureTrafficRate(run, idleFrom, idleFrom + broadcastLoad.idleMs).messages,
    medianMs: summarizeLatency(run).medianMs,
    delivered: measureCoverage(run),
  }
}

function averageCosts(samples: ReturnType<typeof measureRun>[]): BroadcastCosts {
  return {
    messagesPerValue: meanBy(samples, ({ messages }) => messages) / nodes.length,
    bytesPerValue: meanBy(samples, ({ bytes }) => bytes) / nodes.length,
    medianMs: averageSamples(samples.map(({ medianMs }) => medianMs)),
  }
}

/** Lists a node once for each first delivery whose path went through it. */
function listRelays(run: Run): string[] {
  return run.requests('broadcast').flatMap(({ request }) => {
    const paths = new Map<string, string[]>()
    for (const [node, event] of run.replicas.learned(request.message as number)) {
      const { kind, from } = run.triggerOf(event)
      paths.set(node, kind === 'node' ? [...(paths.get(from) ?? []), from] : [])
    }
    return [...paths.values()].flat()
  })
}
