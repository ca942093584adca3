import { averageSamples, meanBy } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import { measureTimeToConverge, measureTraffic } from '../../rules/checks/values/metrics.ts'
import {
  type ClientRequest,
  definePlans,
  type PlanSetup,
  sendToAll,
} from '../../rules/scenarios/define-plans.ts'
import { pickRandom, randInt, randomDistinctValues, times } from '../../rules/scenarios/sampling.ts'
import { nodeIds } from '../../rules/scenarios/topologies.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import { createRng } from '../../simulator/random.ts'
import { listReadRequests } from '../../simulator/trace/plan.ts'
import type { CrdtClient } from './crdt-clients.ts'
import { createHalvesFault } from './halves.ts'
import {
  listOwnSeeds,
  measureEach,
  type OwnProgramProblem,
  type OwnRunner,
  ownSeedCount,
} from './own-runs.ts'

/** Costs cover `costMs` from the first update. Clients read `settleMs` after the last update or the heal. */
export const crdtLoad = {
  nodes: 5,
  updates: 10,
  everyMs: 200,
  latencyMs: 10,
  costMs: 5000,
  settleMs: 5000,
  reAdds: 5,
  seats: 20,
}

/** Means over several seeds. */
export type CrdtFigures = {
  messagesPerUpdate: number
  bytesPerUpdate: number
  /** Null if a run didn't finish. */
  partition: {
    /** How many of the concurrent updates every node shows in the end. Null if the replicas still disagreed. */
    kept: number | null
    /** The time to converge after the heal. Null if the replicas still disagreed in the end. */
    agreeMs: number | null
  } | null
  /** How many removed elements came back when they were added again. Null if the run didn't finish. */
  reAdded?: number | null
}

/** One buyer per seat arrives, all on the smaller side of a partition. */
export type EscrowFigures = { sold: number; rejected: number }

const nodes = nodeIds(crdtLoad.nodes)
const middle = Math.floor(nodes.length / 2)
const sides = [nodes.slice(0, middle), nodes.slice(middle)] as const
const latency = { kind: 'constant', ms: crdtLoad.latencyMs } as const
const getUpdateTime = (index: number) => 150 + index * crdtLoad.everyMs
const updatesEndAt = getUpdateTime(crdtLoad.updates)

type CrdtProgram = { run: OwnRunner; contract: Contract; client: CrdtClient }

export async function measureCrdtProgram(
  program: CrdtProgram,
  baseSeed: number,
  runs: number = ownSeedCount,
): Promise<CrdtFigures | OwnProgramProblem> {
  const seeds = listOwnSeeds(baseSeed, runs)
  const costs = await measureEach(seeds, (seed) => measureCosts(program, seed))
  if (costs === undefined) return 'unfinished'
  if (costs.some(({ isComplete }) => !isComplete)) return 'wrong-reads'
  const conflicts = await measureEach(seeds, (seed) => measureConflicts(program, seed))
  return {
    messagesPerUpdate: meanBy(costs, ({ messages }) => messages) / crdtLoad.updates,
    bytesPerUpdate: meanBy(costs, ({ bytes }) => bytes) / crdtLoad.updates,
    partition: conflicts
      ? {
          kept: averageSamples(conflicts.map(({ kept }) => kept)),
          agreeMs: averageSamples(conflicts.map(({ agreeMs }) => agreeMs)),
        }
      : null,
    ...(program.client.canRemove && { reAdded: await countReAdds(program, baseSeed) }),
  }
}

/** Every update has its own key, so none conflict. */
async function measureCosts(program: CrdtProgram, seed: number) {
  const rng = createRng(seed, 'mine')
  const values = randomDistinctValues(rng, crdtLoad.updates)
  const keys = values.map((_, index) => `k${index}`)
  const requests = values.map((value, index) => ({
    at: getUpdateTime(index),
    node: pickRandom(rng, nodes),
    body: program.client.update(`k${index}`, value),
  }))
  const result = await runAndRead(program, seed, keys, { requests, readAt: updatesEndAt + crdtLoad.settleMs })
  return (
    result && {
      ...measureTraffic(result.run, getUpdateTime(0), getUpdateTime(0) + crdtLoad.costMs),
      isComplete: result.countVisible(values).every((count) => count === values.length),
    }
  )
}

/** Each key is updated once on each side of a partition. */
async function measureConflicts(program: CrdtProgram, seed: number) {
  const rng = createRng(seed, 'conflicts')
  const values = randomDistinctValues(rng, crdtLoad.updates)
  const getKey = (index: number) => `k${Math.floor(index / 2)}`
  const requests = values.map((value, index) => ({
    at: getUpdateTime(index),
    node: pickRandom(rng, index % 2 === 0 ? sides[0] : sides[1]),
    body: program.client.update(getKey(index), value),
  }))
  // A fixed time would favor the programs whose rounds happen to follow it.
  const healAt = updatesEndAt + randInt(rng, 0, 1000)
  const result = await runAndRead(program, seed, [...new Set(times(values.length, getKey))], {
    requests,
    faults: [createHalvesFault(nodes, { from: 100, to: healAt })],
    readAt: healAt + crdtLoad.settleMs,
  })
  if (result === undefined) return undefined
  const agrees = values.every((value) => new Set(result.countVisible([value])).size === 1)
  return {
    kept: agrees ? Math.min(...result.countVisible(values)) : null,
    agreeMs: agrees ? measureTimeToConverge(result.run, healAt) : null,
  }
}

/** One node adds, removes and re-adds each element, so that the outcome doesn't depend on timing. */
async function countReAdds(program: CrdtProgram, seed: number): Promise<number | null> {
  const values = randomDistinctValues(createRng(seed, 're-adds'), crdtLoad.reAdds)
  const requests = values.flatMap((element, index) =>
    ['add', 'remove', 'add'].map((type, phase) => ({
      at: getUpdateTime(3 * phase),
      node: nodes[index % nodes.length] as string,
      body: { type, element },
    })),
  )
  const result = await runAndRead(program, seed, [], { requests, readAt: updatesEndAt + crdtLoad.settleMs })
  return result === undefined ? null : Math.min(...result.countVisible(values))
}

/** `countVisible` returns one count for each node. */
async function runAndRead(
  { run, contract, client }: CrdtProgram,
  seed: number,
  keys: string[],
  { requests, readAt, ...setup }: PlanSetup & { requests: ClientRequest[]; readAt: number },
) {
  const observe = client.observe(keys)
  const reads = listReadRequests(observe).flatMap((body) => sendToAll(readAt, nodes, body))
  // As a setup request, it keeps the timers that it restarts out of lockstep.
  const startup = client.setup
    ? sendToAll(0, nodes, client.setup).map((request) => ({ ...request, isSetup: true }))
    : []
  // 4.4 promises that a client always uses the same node.
  const operations = [...startup, ...requests, ...reads].map((request) => ({
    ...request,
    client: request.node.replace('n', 'c'),
  }))
  const plan = definePlans({ contract, nodes, latency, observe, lingerMs: 100, awaitsReplies: true })
  const result = await run(seed, plan({ ...setup, requests: operations }))
  if (result === undefined) return undefined
  const replies = result.exchanges(observe.request.type)
  const getFields = (node: string) =>
    replies.filter((exchange) => exchange.node === node).map(({ reply }) => reply[observe.field] ?? null)
  return {
    run: result,
    countVisible: (values: number[]) => nodes.map((node) => client.countVisible(getFields(node), values)),
  }
}

/** A bounded counter may reject an update, so it doesn't fit the workload of the other CRDTs. */
export async function measureEscrowProgram(
  run: OwnRunner,
  contract: Contract,
  seed: number,
): Promise<EscrowFigures | OwnProgramProblem> {
  const { seats } = crdtLoad
  const buys = times(seats, (index) => ({
    at: getUpdateTime(index),
    node: nodes[index % middle] as string,
    body: { type: 'buy' },
  }))
  const until = getUpdateTime(seats) + 2000
  const plan = definePlans({ contract, nodes, latency, until })
  const result = await run(
    seed,
    plan({
      requests: [...sendToAll(0, nodes, { type: 'open', seats }), ...buys],
      faults: [createHalvesFault(nodes, { from: 100, to: until })],
    }),
  )
  if (result === undefined) return 'unfinished'
  const sold = result.exchanges('buy').length
  return sold === 0 ? 'wrong-reads' : { sold, rejected: countRejections(result) }
}

const countRejections = (run: Run) =>
  run.requests('buy').filter(({ reply }) => reply?.body.type === 'error').length
