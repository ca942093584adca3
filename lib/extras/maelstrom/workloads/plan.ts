import {
  isolateNode,
  majoritiesRing,
  partitionInHalf,
  partitionOneWay,
} from '../../../rules/scenarios/partitions.ts'
import { pickRandom } from '../../../rules/scenarios/sampling.ts'
import {
  fullMeshTopology,
  lineTopology,
  rectangularGridTopology,
  treeTopology,
} from '../../../rules/scenarios/topologies.ts'
import { clientTimeoutMs } from '../../../simulator/cluster/clients.ts'
import { initTimeoutMs } from '../../../simulator/node/stdio-node.ts'
import { type Body, serviceIds } from '../../../simulator/protocol/message.ts'
import { createRng, type Rng } from '../../../simulator/random.ts'
import type { Fault, Latency, Plan, PlannedOperation, Topology } from '../../../simulator/trace/plan.ts'
import type { NemesisName, TestSettings, TopologyName, WorkloadName } from './settings.ts'

/** The time between the end of all faults and the final reads. */
const recoveryMs = 10_000
/** The run lasts at least this long after the final reads, and longer if a client is still waiting. */
const finalReplyMs = 1000
/** Maelstrom initializes its nodes in parallel, which took about this long in two public logs. */
const startSpreadMs = 60

/** Builds the plan for a Maelstrom-style test. The result depends only on the settings and their seed. */
export function buildTestPlan(settings: TestSettings): Plan {
  const { workload, timeLimitMs, latency, seed, loss, duplicate } = settings
  const nodes = settings.nodeIds ?? Array.from({ length: settings.nodes }, (_, index) => `n${index}`)
  const rng = createRng(seed, 'test')
  return {
    scenario: workload,
    seed,
    nodes,
    ...(workload === 'broadcast' && {
      topology: renameNodes(buildTopology(settings.topology, nodes.length), nodes),
    }),
    latency,
    loss,
    duplicate,
    startSpreadMs,
    services: true,
    contract: {},
    ...(isInstant(latency) && { links: buildServiceLinks(nodes) }),
    faults: planFaults(settings, nodes, rng),
    operations: [...planRequests(settings, nodes, rng), ...planFinalReads(settings, nodes)],
    until: timeLimitMs + recoveryMs + finalReplyMs,
    awaitsReplies: true,
    // The limit on the trace's size (see memory-budget.ts) usually applies first.
    caps: { messages: 1_500_000, events: 20_000_000, bytes: 1_000_000_000, logFlood: 10_000_000 },
  }
}

const isInstant = (latency: Latency) =>
  Object.values(latency).every((ms) => typeof ms !== 'number' || ms === 0)

/**
 * Services need some latency even on an instant network. Otherwise a read followed by a write would be atomic, which
 * hides races, and a node that polls a lock would stall the clock.
 */
function buildServiceLinks(nodes: string[]): { [link: string]: Latency } {
  const links = nodes.flatMap((node) => serviceIds.map((service) => `${node}>${service}`))
  return Object.fromEntries(links.map((link) => [link, { kind: 'constant', ms: 0.5 }]))
}

/** When the final reads are due, in ms. In real time they are slightly late and staggered. */
export const finalReadsAt = ({ until }: Plan) => until - finalReplyMs

/** A client has one request in flight at a time. Requests still queued at the time limit are dropped. */
function planRequests(
  { workload, clients, timeLimitMs, rate }: TestSettings,
  nodes: string[],
  rng: Rng,
): PlannedOperation[] {
  const operations: PlannedOperation[] = []
  let writes = 0
  for (let at = randomInterval(rate, rng); at < timeLimitMs; at += randomInterval(rate, rng)) {
    const index = operations.length
    const body = createRequest(workload, writes, rng)
    if (body.type !== 'read') writes++
    operations.push({
      at,
      notAfter: timeLimitMs,
      ...assignClient(index % clients, nodes),
      body,
      // Maelstrom's clients start after `init_ok`. Ours don't wait, so a first request outlasts the timeout of `init`.
      ...(index < clients && at < initTimeoutMs - clientTimeoutMs && { timeoutMs: initTimeoutMs - at }),
    })
  }
  return operations
}

/** Uniform between zero and twice the mean interval, as in Maelstrom. */
const randomInterval = (rate: number, rng: Rng) => (rng() * 2000) / rate

function planFinalReads(
  { workload, clients, timeLimitMs }: TestSettings,
  nodes: string[],
): PlannedOperation[] {
  if (workload === 'echo' || workload === 'unique-ids') return []
  const at = timeLimitMs + recoveryMs
  return Array.from({ length: clients }, (_, index) => ({
    at,
    ...assignClient(index, nodes),
    body: { type: 'read' },
  }))
}

function assignClient(client: number, nodes: string[]): { client: string; node: string } {
  return { client: `c${client + 1}`, node: nodes[client % nodes.length] as string }
}

function createRequest(workload: WorkloadName, writes: number, rng: Rng): Body {
  // Maelstrom's g-counter drops the negative half of pn-counter's adds.
  const isRead = rng() < (workload === 'g-counter' ? 2 / 3 : 0.5)
  switch (workload) {
    case 'echo':
      return { type: 'echo', echo: `Please echo ${Math.floor(rng() * 128)}` }
    case 'unique-ids':
      return { type: 'generate' }
    case 'broadcast':
      return isRead ? { type: 'read' } : { type: 'broadcast', message: writes }
    case 'g-set':
      return isRead ? { type: 'read' } : { type: 'add', element: writes }
    case 'g-counter':
      return isRead ? { type: 'read' } : { type: 'add', delta: Math.floor(rng() * 5) }
    case 'pn-counter':
      return isRead ? { type: 'read' } : { type: 'add', delta: Math.floor(rng() * 10) - 5 }
  }
}

/** The topology builders number nodes from n1, but programs may rely on Maelstrom's IDs. */
function renameNodes(topology: Topology, nodes: string[]): Topology {
  const rename = (id: string) => nodes[Number(id.slice(1)) - 1] as string
  return Object.fromEntries(
    Object.entries(topology).map(([id, neighbors]) => [rename(id), neighbors.map(rename)]),
  )
}

export function buildTopology(name: TopologyName, count: number): Topology {
  switch (name) {
    case 'grid':
      return buildGrid(count)
    case 'line':
      return lineTopology(count)
    case 'total':
      return fullMeshTopology(count)
    case 'tree':
    case 'tree2':
      return treeTopology(count, 2)
    case 'tree3':
      return treeTopology(count, 3)
    case 'tree4':
      return treeTopology(count, 4)
  }
}

/** Lists each node's neighbors in Maelstrom's order: below, above, right and left. */
function buildGrid(count: number): Topology {
  const side = Math.ceil(Math.sqrt(count))
  const grid = Object.entries(rectangularGridTopology(count, side)).map(([id, neighbors]) => {
    const order = [side, -side, 1, -1].map((offset) => `n${Number(id.slice(1)) + offset}`)
    return [id, neighbors.toSorted((a, b) => order.indexOf(a) - order.indexOf(b))]
  })
  return Object.fromEntries(grid)
}

/** Alternates faults with fault-free intervals. The first fault always starts in the first half of the test. */
function planFaults(
  { nemesis, nemesisIntervalMs, timeLimitMs }: TestSettings,
  nodes: string[],
  rng: Rng,
): Fault[] {
  const faults: Fault[] = []
  const interval = () => Math.round((0.5 + rng()) * nemesisIntervalMs)
  let from = Math.round(rng() * Math.min(nemesisIntervalMs, timeLimitMs / 2))
  while (nemesis.length > 0 && from < timeLimitMs) {
    const to = Math.min(from + interval(), timeLimitMs)
    const kind = pickRandom(rng, nemesis)
    faults.push(createFault(kind, from, to, nodes, rng))
    from = to + interval()
  }
  return faults
}

function createFault(kind: NemesisName, from: number, to: number, nodes: string[], rng: Rng): Fault {
  const node = pickRandom(rng, nodes)
  const others = nodes.filter((other) => other !== node)
  const name = `cut-${from}`
  switch (kind) {
    case 'partition': {
      const shuffled = shuffle(nodes, rng)
      const partitions = [partitionInHalf(shuffled), isolateNode(nodes, node), majoritiesRing(shuffled)]
      return { kind, name, from, to, links: pickRandom(rng, partitions) }
    }
    case 'one-way':
      return { kind: 'partition', name, from, to, links: partitionOneWay(others, [node]) }
    case 'kill':
      return { kind: 'crash', node, at: from, restartAt: to }
    case 'pause':
      return { kind, node, from, to }
  }
}

function shuffle(nodes: string[], rng: Rng): string[] {
  return nodes
    .map((node) => ({ node, rank: rng() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ node }) => node)
}
