import type { Grader, Scenario } from '../../rules/grader/grader.ts'
import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import { getPlaygroundRules } from '../../rules/grader/replica-rules.ts'
import { startLivePlan, truncatePlan } from '../../rules/scenarios/live-plan.ts'
import { nodeIds, rectangularGridTopology } from '../../rules/scenarios/topologies.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { Plan, PlannedOperation, ResourceCaps, Topology } from '../../simulator/trace/plan.ts'
import { defaultStartSpreadMs } from '../../simulator/trace/start-times.ts'

/** Few enough that concurrent writes conflict. */
const storeKeys = ['x', 'y', 'z']
/** A store's cells include a timestamp or a vector, so more nodes wouldn't fit in 80 columns. */
const storeNodeCount = 3
/** Keeps timestamps short, and leaves room to set a clock back by a minute. */
const storeEpochMs = 100_000

const scenario = 'playground'

const isStore = ({ replicas }: Pick<Grader, 'replicas'>) => replicas?.kind === 'register-store'

/**
 * The whole trace stays in memory, and a parsed body takes 4 to 8 times its serialized size. These limits keep a
 * session near 500 MB.
 */
const playgroundCaps = {
  messages: 200_000,
  events: 3_000_000,
  bytes: 36_000_000,
  logLines: 100_000,
  logFlood: 3_000_000,
} satisfies Partial<ResourceCaps>

/** Returns a fault-free live plan with the observer, chart, polls and setup requests of the featured scenario. */
export function createPlaygroundPlan(
  grader: Grader,
  options: { nodes?: number | undefined; seed: number },
): Plan {
  const defaults = getPlaygroundDefaults(grader)
  const { nodes: count = isStore(grader) ? storeNodeCount : defaults.count, seed } = options
  const plan = createTaskPlan(grader, { count, seed, topology: defaults.shape?.(count) })
  return observeWrittenKeys(shortenTimestamps(plan))
}

/** A playground's first request is ours, and not the user's. */
export function isOpeningWrite(plan: Plan, operation: PlannedOperation): boolean {
  return plan.scenario === scenario && operation === plan.operations.find(({ isSetup }) => !isSetup)
}

export function shortenTimestamps(plan: Plan): Plan {
  return isStore(plan) ? { epochMs: storeEpochMs, ...plan } : plan
}

/** Applies only to a plan that began in the playground. A graded run may have too many keys, and a challenge's are fixed. */
export function observeWrittenKeys(plan: Plan): Plan {
  const { observe } = plan
  if (plan.scenario !== scenario || !isStore(plan) || !observe || !('keys' in observe)) return plan
  return { ...plan, observe: { ...observe, addsWrittenKeys: true } }
}

/** The playground's cluster size, and its topology's shape if the task has a `topology` request. */
export function getPlaygroundDefaults({ playground = {}, contract }: Grader) {
  const { nodes: count = 5, topology = createGrid } = playground
  return { count, shape: 'topology' in contract ? topology : undefined }
}

/** Its seed is fixed, so that a cluster's own seed changes the run but not the setup. */
export function buildFeaturedPlan({ scenarios, featuredScenario }: Grader): Plan {
  return buildSeededPlan(scenarios.find(({ name }) => name === featuredScenario) as Scenario, 1)
}

/** Like `createPlaygroundPlan`, but for a cluster of any size and topology. */
export function createTaskPlan(
  grader: Grader,
  { count, seed, topology }: { count: number; seed: number; topology: Topology | undefined },
): Plan {
  const { playground = {}, contract } = grader
  const featured = buildFeaturedPlan(grader)
  const { observe, chart, replicas, polls, services, allowsAnyLink, teachesTopology, maxPacketBytes } =
    featured
  const { latency = { kind: 'constant', ms: 100 } } = playground
  const hasKeys = 'key' in (contract[grader.writeType ?? ''] ?? {})
  const nodes = nodeIds(count)
  const plan = startLivePlan({
    scenario,
    seed,
    nodes,
    ...(topology && { topology }),
    latency,
    startSpreadMs: defaultStartSpreadMs,
    ...(observe && { observe: hasKeys ? { ...observe, keys: storeKeys } : observe }),
    ...(chart && { chart }),
    ...(replicas && { replicas }),
    expects: getPlaygroundRules(grader, featured),
    ...(allowsAnyLink && { allowsAnyLink }),
    ...(teachesTopology && { teachesTopology }),
    ...(maxPacketBytes && { maxPacketBytes }),
    ...(polls && { polls }),
    ...(services && { services }),
    contract,
    caps: playgroundCaps,
  })
  const setup = featured.operations.filter(({ isSetup, node }) => isSetup && node === featured.nodes[0])
  const bodies = setup.map(({ body }) => body)
  return { ...plan, operations: createSetupRequests(nodes, bodies) }
}

/** Turns a graded run's plan into a live plan that behaves the same, and lifts its caps. */
export function preparePlanForPlayground({ unobserved, ...graded }: Plan): Plan {
  // Every view of a playground needs the nodes' state.
  const plan = { ...graded, ...unobserved }
  const caps = { ...plan.caps }
  for (const cap of Object.keys(playgroundCaps) as (keyof typeof playgroundCaps)[])
    caps[cap] = Math.max(caps[cap] ?? 0, playgroundCaps[cap])
  return { ...truncatePlan(plan, plan.until), caps }
}

function createGrid(count: number) {
  return rectangularGridTopology(count, Math.ceil(Math.sqrt(count)))
}

/** Each node gets every request at the start, from a client of its own. */
export function createSetupRequests(nodes: string[], bodies: Body[]): PlannedOperation[] {
  return nodes.flatMap((node, index) =>
    bodies.map((body) => ({ at: 0, client: `c${index + 1}`, node, body, isSetup: true })),
  )
}
