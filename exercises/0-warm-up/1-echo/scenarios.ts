import type { CoverageGoal, Run, Scenario } from '#checks'
import { nodeIds, pickRandom, type Rng, toShuffled } from '#scenarios'
import type { Contract, Json, PlanDraft, PlannedOperation } from '#trace'

export const contract: Contract = { echo: { echo: 'any' } }

/** Legal values that trip a program which tests them for truth, turns them into text, or looks inside. */
export const awkwardValues: Json[] = [
  'hello',
  '',
  0,
  1,
  '1',
  -2.5,
  1e21,
  0.1,
  true,
  false,
  'false',
  null,
  'null',
  [],
  {},
  [[], [null], [1, '1', [true]]],
  [3, 1, 2],
  { type: 'echo_ok', msg_id: 7, in_reply_to: 7, echo: 'inner' },
  // In brackets, so that it is a field and not the object's prototype.
  { ['__proto__']: 1, constructor: null, '': [{}] },
  ' two\nlines ',
  'ü — 語 — \u{1f5e3}',
  'x'.repeat(5000),
]

/** The same requests again are answered again. */
const again: Json[] = ['hello', 0, 'hello']

/** Longer than a client waits, so that a missing answer shows. */
const patienceMs = 6000

/** A client makes its requests one after the other, each when its time has come and the one before was answered. */
function plan(nodes: string[], operations: PlannedOperation[]): PlanDraft {
  const clients = new Set(operations.map(({ client }) => client)).size
  return {
    nodes,
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations,
    until: Math.ceil(operations.length / clients) * patienceMs,
    contract,
  }
}

function ask(at: number, client: number, node: string, echo: Json): PlannedOperation {
  return { at, client: `c${client}`, node, body: { type: 'echo', echo } }
}

/** Clients that ask at the same moments, each of them in each round, at nodes drawn for each request. */
function crowd(random: Rng, nodes: string[], clients: number, rounds: number): PlannedOperation[] {
  return Array.from({ length: clients * rounds }, (_, index): PlannedOperation => {
    const client = (index % clients) + 1
    const round = Math.floor(index / clients) + 1
    return ask(50 * round, client, pickRandom(random, nodes), ownValue(random, client, round))
  })
}

/** A value that tells whose it is, and of which request. */
function ownValue(random: Rng, client: number, round: number): Json {
  const text = `c${client}, ${round}`
  return pickRandom(random, [text, [text], { client, round }, 100 * client + round])
}

const together: CoverageGoal = {
  name: 'requests of two clients reach a node at the same moment',
  isMet: ({ index }: Run) => {
    const arrivals = index.operations.map(({ node, sent }) => `${node} ${sent.deliveries[0]?.at}`)
    return new Set(arrivals).size < arrivals.length
  },
}

export const scenarios: Scenario[] = [
  {
    name: 'one-client',
    title: 'One node, and one client that sends it all kinds of values.',
    seeds: 1,
    plan(random) {
      const values = [...toShuffled(random, awkwardValues), ...again]
      const operations = values.map((value) => ask(0, 1, 'n1', value))
      return plan(['n1'], operations)
    },
  },
  {
    name: 'crowd',
    title: 'One node, and ten clients that ask it at the same moments.',
    seeds: 3,
    plan: (random) => plan(['n1'], crowd(random, ['n1'], 10, 3)),
    coverageGoals: [together],
  },
  {
    name: 'five-nodes',
    title: 'Five nodes, and fifteen clients that go from one to another.',
    seeds: 3,
    plan(random) {
      const nodes = nodeIds(5)
      return plan(nodes, crowd(random, nodes, 15, 4))
    },
    coverageGoals: [together],
  },
]
