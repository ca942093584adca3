import { fail, format, groupBy, type Problem, step } from '#checks'
import {
  broadcastRequest,
  definePlans,
  nodeIds,
  periodicDefaults,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  type Scenario,
  scriptSetup,
  times,
  toShuffled,
} from '#scenarios'
import { broadcastWorkload } from '#sets'
import type { Body, Contract } from '#trace'
import {
  allNodesTarget,
  type Calculation,
  epidemicModel,
  independentModel,
  type Model,
  predictTrial,
  type Simulation,
} from './checks.ts'

export const contract: Contract = {
  calc_fanout: { nodes: 'integer', target_prob: 'number', rounds: 'integer', 'model?': 'string' },
  simulate_gossip: { nodes: 'integer', fanout: 'integer', rounds: 'integer', trials: 'integer' },
  find_fanout: { nodes: 'integer', rounds: 'integer' },
}

export const replySchemas: ReplySchemas = {
  calc_fanout: { type: 'calc_fanout_ok', fields: { min_fanout: 'integer', miss_prob: 'number' } },
  simulate_gossip: {
    type: 'simulate_gossip_ok',
    fields: { delivery_rate: 'number', avg_rounds_to_all: 'number|null' },
  },
  find_fanout: { type: 'find_fanout_ok', fields: { min_fanout: 'integer' } },
}

export const planScript = (requests: Body[]) =>
  definePlans({ contract })(scriptSetup(requests.map((request) => ({ request }))))

function calculate({ nodes, target, rounds }: Calculation, model?: Model): Body {
  return { type: 'calc_fanout', nodes, target_prob: target, rounds, ...(model && { model: model.name }) }
}

/** Many small requests instead of a large one, so that slow programs don't time out. */
export const simulate = (params: Simulation, repeats = 1) =>
  times(repeats, (): Body => ({ type: 'simulate_gossip', ...params }))

const examples = [
  calculate({ nodes: 5, target: 0.99, rounds: 5 }),
  calculate({ nodes: 25, target: 0.99, rounds: 5 }),
  calculate({ nodes: 25, target: 0.99, rounds: 5 }, independentModel),
  calculate({ nodes: 10, target: 0.99, rounds: 5 }),
  calculate({ nodes: 25, target: 0.99, rounds: 10 }),
]

const simulations = [
  // Many of these trials fail, which exposes an average that includes failures.
  simulate({ nodes: 5, fanout: 1, rounds: 4, trials: 100 }, 40),
  simulate({ nodes: 8, fanout: 1, rounds: 6, trials: 200 }, 6),
  simulate({ nodes: 25, fanout: 2, rounds: 5, trials: 100 }, 3),
  simulate({ nodes: 25, fanout: 3, rounds: 4, trials: 100 }, 3),
  simulate({ nodes: 25, fanout: 3, rounds: 5, trials: 100 }, 2),
  // The fanout covers every peer, so there's no randomness.
  simulate({ nodes: 2, fanout: 1, rounds: 1, trials: 20 }),
  simulate({ nodes: 6, fanout: 5, rounds: 3, trials: 20 }),
]

/** Two rounds inform at most four nodes, so no trial succeeds, and there are no rounds to average. */
const hopelessSimulation = simulate({ nodes: 5, fanout: 1, rounds: 2, trials: 20 })

/**
 * A program that runs far fewer trials than requested is too noisy for about half of these. The clusters are tiny, so that
 * slow programs don't time out. Every success takes all the rounds, so a rounded mean is still exact.
 */
const preciseSimulations = [
  { nodes: 3, fanout: 1, rounds: 2 },
  { nodes: 4, fanout: 1, rounds: 2 },
  { nodes: 5, fanout: 1, rounds: 3 },
  { nodes: 6, fanout: 1, rounds: 3 },
  { nodes: 5, fanout: 2, rounds: 2 },
  { nodes: 6, fanout: 2, rounds: 2 },
].flatMap((params) => simulate({ ...params, trials: 10_000 }))

/** Retries until success is likely enough for the average number of rounds to be defined. */
function drawSimulation(rng: Rng): Body[] {
  const nodes = randInt(rng, 4, 15)
  const fanout = randInt(rng, 1, 3)
  const rounds = randInt(rng, 2, 6)
  const params = { nodes, fanout, rounds, trials: 100 }
  return predictTrial(params).pSuccess > 0.3 ? simulate(params) : drawSimulation(rng)
}

/** Whether the miss probabilities are far enough from 1 − target that rounding can't decide the fanout. */
function isUnambiguous(params: Calculation, model: Model): boolean {
  const fanout = model.findFanout(params)
  const isClear = (k: number) => k < 1 || Math.abs(model.computeMiss(params, k) - (1 - params.target)) > 2e-6
  return isClear(fanout - 1) && isClear(fanout)
}

/**
 * Whether a simulation can tell the answer from the fanout below it. With 1,000 trials per fanout, a correct program
 * fails by chance less than once in a million runs. See grader.test.ts.
 */
function hasClearMargin(params: Calculation): boolean {
  const fanout = epidemicModel.findFanout(params)
  const miss = (k: number) => epidemicModel.computeMiss(params, k)
  return miss(fanout) <= 0.001 && (fanout === 1 || miss(fanout - 1) >= 0.04)
}

const allNodesCase = (nodes: number, rounds: number) => ({ nodes, rounds, target: allNodesTarget })

/** Small clusters, so that even a slow simulation stays within the time limit for a handler. */
export const listClearCases = () =>
  times(17, (size) => times(9, (round) => allNodesCase(4 + size, 2 + round)))
    .flat()
    .filter(hasClearMargin)

export const fixedCases = [
  // Fanout 1 reaches over 99% of the nodes on average, but all of them in only 92% of trials.
  allNodesCase(12, 8),
  // In a single round, the first node must send to every peer.
  allNodesCase(9, 1),
]

/** Most clear cases have the answer 2, so this draws a few for each answer. */
function drawFanoutSearches(rng: Rng): Body[] {
  const byAnswer = groupBy(toShuffled(rng, listClearCases()), (params) => epidemicModel.findFanout(params))
  const cases = [...fixedCases, ...[...byAnswer.values()].flatMap((group) => group.slice(0, 3))]
  return cases.map(({ nodes, rounds }) => ({ type: 'find_fanout', nodes, rounds }))
}

export const scenarios: Scenario[] = [
  {
    name: 'examples',
    title: 'One node computes fanouts for the standard examples.',
    plan: () => planScript(examples),
  },
  {
    name: 'random-cases',
    title: 'One node computes the standard examples and 60 fanouts for clusters of various sizes.',
    seeds: 2,
    plan(rng) {
      const distinct = new Map<string, Body>()
      while (distinct.size < 60) {
        const scale = 10 ** randInt(rng, 1, 4)
        const nodes = randInt(rng, 3, pickRandom(rng, [12, 60, 300]))
        const params = { nodes, target: randInt(rng, 1, scale - 1) / scale, rounds: randInt(rng, 1, 12) }
        if (isUnambiguous(params, independentModel)) distinct.set(JSON.stringify(params), calculate(params))
      }
      return planScript([...examples, ...distinct.values()])
    },
  },
  {
    name: 'simulations',
    title: 'One node runs repeated gossip simulations.',
    plan: (rng) =>
      planScript([
        ...toShuffled(rng, [...simulations, ...times(4, () => drawSimulation(rng))].flat()),
        ...hopelessSimulation,
      ]),
  },
  {
    name: 'all-nodes',
    title: 'One node finds the fanout that reaches every node, for clusters of various sizes.',
    plan: (rng) => planScript(drawFanoutSearches(rng)),
  },
  {
    name: 'epidemic',
    title: 'One node computes the fanout that an epidemic needs to reach every node.',
    plan(rng) {
      const cases = [5, 10].map((rounds) => ({ nodes: 25, target: 0.99, rounds }))
      while (cases.length < 18) {
        const nodes = randInt(rng, 3, pickRandom(rng, [8, 14, 20]))
        const target = pickRandom(rng, [0.5, 0.9, 0.95, 0.99, 0.999])
        const params = { nodes, target, rounds: randInt(rng, 3, 8) }
        if (isUnambiguous(params, epidemicModel)) cases.push(params)
      }
      return planScript(toShuffled(rng, cases).map((params) => calculate(params, epidemicModel)))
    },
  },
  {
    name: 'several-clients',
    title: 'One node computes fanouts for several clients, whose requests have the same msg_id.',
    plan: () =>
      definePlans({ contract })({
        nodes: ['n1'],
        requests: examples.map((body, index) => ({ at: 100 * index, node: 'n1', body })),
      }),
  },
  {
    name: 'many-trials',
    title: 'One node runs simulations of 10,000 trials each.',
    plan: () => planScript(preciseSimulations),
  },
]

const problemValues = [1, 2, 3, 4, 5]

export const problem: Problem = {
  task: '2.1',
  name: 'Every value reaches every node',
  replicas: { kind: 'value-set', workload: broadcastWorkload },
  expects: { convergesByEnd: true },
  plan() {
    const requests = problemValues.map((value) => broadcastRequest(200 * value, 'n1', value))
    return definePlans(periodicDefaults)({ nodes: nodeIds(9), requests, until: 2000 })
  },
  *evaluate(run) {
    const incomplete = problemValues.filter((value) => run.replicas.nodesMissing(value).length > 0)
    for (const operation of run.requests('broadcast')) {
      const value = operation.request.message as number
      const missed = run.replicas.nodesMissing(value)
      const [node] = missed
      if (node === undefined) continue
      const text = `No node picked ${format.list(missed)} when it forwarded ${value}.`
      yield fail({
        reason: 'value-missing',
        nodes: missed,
        message: `With K = 2, ${incomplete.length} of ${problemValues.length} values failed to reach all ${run.nodes.length} nodes.`,
        value,
        steps: [step.requested(operation, value), step.missing(run.trace.end.at, text, { node, value })],
      })
    }
  },
}
