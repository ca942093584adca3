import { type Body, serviceIds } from '../../simulator/protocol/message.ts'
import { createRng, type Rng } from '../../simulator/random.ts'
import type { Fault, Latency, Plan, PlannedOperation, Topology } from '../../simulator/trace/plan.ts'
import { isolateNode, majoritiesRing, partitionInHalf, partitionOneWay } from '../scenarios/partitions.ts'
import {
  fullMeshTopology,
  lineTopology,
  nodeIds,
  rectangularGridTopology,
  treeTopology,
} from '../scenarios/topologies.ts'
import type { NemesisName, TestSettings, TopologyName, WorkloadName } from './settings.ts'

/** Between the end of all faults and the last reads. */
const recoveryMs = 10_000
/** For the last answers. */
const lingerMs = 1000

/** The run that a test is. Its seed decides everything in it. */
export function buildTestPlan(settings: TestSettings): Plan {
  const { workload, timeLimitMs, latency, seed, loss, duplicate } = settings
  const nodes = nodeIds(settings.nodes).map(nameInMaelstrom)
  const random = createRng(seed, 'test')
  return {
    scenario: workload,
    seed,
    nodes,
    ...(workload === 'broadcast' && { topology: renamed(topologyOf(settings.topology, nodes.length)) }),
    ...{ latency, loss, duplicate, services: true, contract: {} },
    ...(isInstant(latency) && { links: serviceLinks(nodes) }),
    faults: faultsOf(settings, nodes, random),
    operations: [...requests(settings, nodes, random), ...lastReads(settings, nodes)],
    until: timeLimitMs + recoveryMs + lingerMs,
    // The trace takes about a kilobyte a message, and has to fit into memory.
    caps: { messages: 1_500_000, events: 20_000_000, bytes: 1_000_000_000, logFlood: 10_000_000 },
  }
}

const isInstant = (latency: Latency) =>
  Object.values(latency).every((ms) => typeof ms !== 'number' || ms === 0)

/**
 * Even with no latency a service takes a moment. Otherwise a read and the write after it would be atomic, which hides
 * races, and a node that polls a lock would hold the clock still.
 */
function serviceLinks(nodes: string[]): { [link: string]: Latency } {
  const links = nodes.flatMap((node) => serviceIds.map((service) => `${node}>${service}`))
  return Object.fromEntries(links.map((link) => [link, { kind: 'constant', ms: 0.5 }]))
}

/** When the last reads of a test are due, in ms. In real time they come a little later, and not all at once. */
export const finalReadsAt = ({ until }: Plan) => until - lingerMs

/** As long as a request is under way its client makes no other: the next ones wait, until the time is up. */
function requests(
  { workload, clients, timeLimitMs, rate }: TestSettings,
  nodes: string[],
  random: Rng,
): PlannedOperation[] {
  const operations: PlannedOperation[] = []
  for (let at = gap(rate, random); at < timeLimitMs; at += gap(rate, random)) {
    const index = operations.length
    operations.push({
      at,
      notAfter: timeLimitMs,
      ...pair(index % clients, nodes),
      body: request(workload, index, random),
    })
  }
  return operations
}

/** Any from none to twice the mean, as Maelstrom staggers its requests. */
const gap = (rate: number, random: Rng) => (random() * 2000) / rate

function lastReads({ workload, clients, timeLimitMs }: TestSettings, nodes: string[]): PlannedOperation[] {
  if (workload === 'echo' || workload === 'unique-ids') return []
  const at = timeLimitMs + recoveryMs
  return Array.from({ length: clients }, (_, index) => ({
    at,
    ...pair(index, nodes),
    body: { type: 'read' },
  }))
}

function pair(client: number, nodes: string[]): { client: string; node: string } {
  return { client: `c${client + 1}`, node: nodes[client % nodes.length] as string }
}

function request(workload: WorkloadName, index: number, random: Rng): Body {
  const reads = random() < 0.5
  switch (workload) {
    case 'echo':
      return { type: 'echo', echo: `Please echo ${Math.floor(random() * 128)}` }
    case 'unique-ids':
      return { type: 'generate' }
    case 'broadcast':
      return reads ? { type: 'read' } : { type: 'broadcast', message: index }
    case 'g-set':
      return reads ? { type: 'read' } : { type: 'add', element: index }
    case 'g-counter':
      return reads ? { type: 'read' } : { type: 'add', delta: Math.floor(random() * 5) }
    case 'pn-counter':
      return reads ? { type: 'read' } : { type: 'add', delta: Math.floor(random() * 10) - 5 }
  }
}

/** There the first node is n0, and some programs count on it. */
function nameInMaelstrom(id: string): string {
  return `n${Number(id.slice(1)) - 1}`
}

function renamed(topology: Topology): Topology {
  return Object.fromEntries(
    Object.entries(topology).map(([id, near]) => [nameInMaelstrom(id), near.map(nameInMaelstrom)]),
  )
}

function topologyOf(name: TopologyName, count: number): Topology {
  switch (name) {
    case 'grid':
      return rectangularGridTopology(count, Math.ceil(Math.sqrt(count)))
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

/** One after the other, with a quiet between them. The first begins in the first half of even a short test. */
function faultsOf(
  { nemesis, nemesisIntervalMs, timeLimitMs }: TestSettings,
  nodes: string[],
  random: Rng,
): Fault[] {
  const faults: Fault[] = []
  const interval = () => Math.round((0.5 + random()) * nemesisIntervalMs)
  let from = Math.round(random() * Math.min(nemesisIntervalMs, timeLimitMs / 2))
  while (nemesis.length > 0 && from < timeLimitMs) {
    const to = Math.min(from + interval(), timeLimitMs)
    const kind = nemesis[Math.floor(random() * nemesis.length)] as NemesisName
    faults.push(fault(kind, from, to, nodes, random))
    from = to + interval()
  }
  return faults
}

function fault(kind: NemesisName, from: number, to: number, nodes: string[], random: Rng): Fault {
  const node = nodes[Math.floor(random() * nodes.length)] as string
  const others = nodes.filter((other) => other !== node)
  const name = `cut-${from}`
  switch (kind) {
    case 'partition': {
      const shuffled = shuffle(nodes, random)
      const cuts = [partitionInHalf(shuffled), isolateNode(nodes, node), majoritiesRing(shuffled)]
      return { kind, name, from, to, links: cuts[Math.floor(random() * cuts.length)] ?? [] }
    }
    case 'one-way':
      return { kind: 'partition', name, from, to, links: partitionOneWay(others, [node]) }
    case 'kill':
      return { kind: 'crash', node, at: from, restartAt: to }
    case 'pause':
      return { kind, node, from, to }
  }
}

function shuffle(nodes: string[], random: Rng): string[] {
  return nodes
    .map((node) => ({ node, place: random() }))
    .sort((a, b) => a.place - b.place)
    .map(({ node }) => node)
}
