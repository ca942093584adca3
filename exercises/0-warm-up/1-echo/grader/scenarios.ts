import { fail, type Problem, step } from '#checks'
import {
  type CoverageGoal,
  definePlans,
  drawOverwrites,
  drawValues,
  nodeIds,
  pickRandom,
  type ReplySchemas,
  type Rng,
  type Scenario,
  scriptSetup,
  times,
  toShuffled,
} from '#scenarios'
import type { Contract, Json } from '#trace'

export const contract: Contract = { echo: { echo: 'any' } }
export const replySchemas: ReplySchemas = {
  echo: { type: 'echo_ok', fields: { echo: 'any' }, isStrict: true },
}

const plan = definePlans({ contract, latency: { kind: 'constant', ms: 10 } })

/** Valid values that break programs that test truthiness, stringify the value or inspect it. */
export const edgeCaseValues: Json[] = [
  'hello',
  0,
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
  ' two\nlines ',
  'ü — 語 — \u{1f5e3}',
  'x'.repeat(5000),
]

/** In each round, all clients send a unique value at the same time, each to a random node. */
function planConcurrentClients(rng: Rng, nodes: string[], clients: number, rounds: number) {
  const requests = times(clients * rounds, (index) => {
    const client = (index % clients) + 1
    const round = Math.floor(index / clients) + 1
    const node = pickRandom(rng, nodes)
    const text = `c${client}, ${round}`
    const echo = pickRandom<Json>(rng, [text, [text], { client, round }, 100 * client + round])
    return { at: 50 * round, client: `c${client}`, node, body: { type: 'echo', echo } }
  })
  // A client waits for each reply, so allow for a 5 s timeout in every round.
  return plan({ nodes, requests, until: 6000 * rounds })
}

const concurrencyGoal: CoverageGoal = {
  name: 'requests from two clients reach a node at the same time',
  isMet(run) {
    const arrivals = run.requests().map(({ node, sent }) => `${node} ${sent.deliveries[0]?.at}`)
    return new Set(arrivals).size < arrivals.length
  },
}

export const scenarios: Scenario[] = [
  {
    name: 'one-client',
    title: 'One node; one client sends values of every JSON type.',
    plan(rng) {
      // The last three are repeats, which still need a reply.
      const values = [
        ...toShuffled(rng, edgeCaseValues),
        ...drawValues(rng, 'complete'),
        ...drawOverwrites(rng).flat(),
        'hello',
        0,
        'hello',
      ]
      return plan(scriptSetup(values.map((echo) => ({ request: { type: 'echo', echo } }))))
    },
  },
  {
    name: 'ten-clients',
    title: 'One node; 10 clients send concurrent requests.',
    seeds: 3,
    coverageGoals: [concurrencyGoal],
    plan: (rng) => planConcurrentClients(rng, ['n1'], 10, 3),
  },
  {
    name: 'five-nodes',
    title: 'Five nodes; 15 clients send requests to random nodes.',
    seeds: 3,
    coverageGoals: [concurrencyGoal],
    plan: (rng) => planConcurrentClients(rng, nodeIds(5), 15, 4),
  },
]

export const problem: Problem = {
  name: 'Every request gets a reply',
  plan: () =>
    plan({
      nodes: ['n1'],
      requests: [{ at: 100, node: 'n1', body: { type: 'echo', echo: 'hi' } }],
      until: 6000,
    }),
  *evaluate(run) {
    const [request] = run.requests()
    const sent = run.events('send').find(({ dest }) => dest === 'c1')
    if (request?.timedOutAt === undefined || sent === undefined) return
    yield fail({
      reason: 'no-reply',
      message: 'n1 sent "hi" back without "in_reply_to", so c1 ignored the message and timed out.',
      steps: [
        step.requested(request),
        step.cause(step.event(sent, 'n1 sent "hi" to c1, without naming the request.')),
        step.note(request.timedOutAt, 'c1 timed out.'),
      ],
    })
  },
}
