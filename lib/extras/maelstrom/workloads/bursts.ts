import { groupBy, maxBy } from '../../../common/collections.ts'
import { isolateNode } from '../../../rules/scenarios/partitions.ts'
import type { Fault, Plan, PlannedOperation } from '../../../simulator/trace/plan.ts'

/** Long enough for several rounds of most gossip timers. */
const durationMs = 3200
/** The gaps don't line up with any round interval. */
const burstTimesMs = [150, 370, 630, 940, 1310, 1720, 2170, 2660]
const requestsPerBurst = 60
/** How long the nodes run after a burst, before they're paused for the next one. */
const runAfterBurstMs = 100
/** A pause outlasts the burst's latency, so that all of its requests are waiting when the nodes resume. */
const resumeAfterBurstMs = 10
/** A partition this long makes the usual timeouts expire, so that the code for retries runs too. */
const partition = { from: 350, to: 1600 }

export const burstClusterSize = 3
export const burstRequests = burstTimesMs.length * requestsPerBurst

/**
 * A short plan that sends another plan's requests in bursts, so that a node handles many at once. A steady load doesn't
 * reveal a race: one handler logs before the next starts, and the logger's lock orders them.
 *
 * Of several plans, it takes the one with the most request types and distinct requests on a small cluster.
 */
export function toBurstPlan(plans: Plan[]): Plan {
  const base = selectPlan(plans)
  const { scenario, seed, nodes, topology, contract, integersOnly } = base
  const setup = base.operations.filter(({ isSetup }) => isSetup).map((operation) => ({ ...operation, at: 0 }))
  const losesMessages = plans.some(({ loss, faults }) => loss || faults.some(dropsMessages))
  const links = isolateNode(nodes, nodes.at(-1) as string)
  const partitions: Fault[] =
    losesMessages && nodes.length > 1 ? [{ kind: 'partition', name: 'cut', ...partition, links }] : []
  return {
    scenario,
    seed,
    nodes,
    ...(topology && { topology }),
    ...(integersOnly && { integersOnly }),
    contract,
    services: true,
    latency: { kind: 'uniform', min: 0, max: 2 },
    faults: [...partitions, ...planPauses(nodes)],
    operations: [...setup, ...planBursts(listRequests(base))],
    until: durationMs,
    caps: { messages: 500_000, events: 5_000_000, bytes: 300_000_000 },
  }
}

/**
 * A race with a timer shows only if the timer fires during a burst, which takes a few milliseconds. Pausing the nodes until
 * the next burst makes every timer that is due by then fire together with its requests.
 */
function planPauses(nodes: string[]): Fault[] {
  return burstTimesMs.slice(1).flatMap((at, previous) => {
    const from = (burstTimesMs[previous] as number) + runAfterBurstMs
    return nodes.map((node): Fault => ({ kind: 'pause', node, from, to: at + resumeAfterBurstMs }))
  })
}

const dropsMessages = ({ kind }: Fault) => kind === 'partition' || kind === 'loss'

const listRequests = ({ operations }: Plan) => operations.filter(({ isSetup }) => !isSetup)

function selectPlan(plans: Plan[]): Plan {
  // It takes three nodes for one to forward a peer's message.
  const getExcess = ({ nodes: { length } }: Plan) =>
    length < burstClusterSize ? 2 * (burstClusterSize - length) : Math.max(0, length - burstClusterSize - 2)
  const usable = plans.filter((plan) => plan.limit === undefined && listRequests(plan).length > 0)
  const minExcess = Math.min(...usable.map(getExcess))
  const countTypes = (plan: Plan) => groupBy(listRequests(plan), ({ body }) => body.type).size
  const small = usable.filter((plan) => getExcess(plan) === minExcess)
  const maxTypes = Math.max(...small.map(countTypes))
  const varied = small.filter((plan) => countTypes(plan) === maxTypes)
  return maxBy(varied, (plan) => listRequests(plan).length) ?? (plans[0] as Plan)
}

/**
 * Spreads the requests evenly over the bursts, in order, and repeats them if there are too few. A client waits for each
 * reply, so every request gets its own, unless it needs its client's last reply.
 */
function planBursts(requests: PlannedOperation[]): PlannedOperation[] {
  const share = Math.min(requestsPerBurst, Math.ceil(requests.length / burstTimesMs.length))
  const lastClients = new Map<string, string>()
  let clients = Math.max(0, ...requests.map(({ client }) => Number(client.slice(1)) || 0)) + 100
  return burstTimesMs.flatMap((at, burst) =>
    Array.from({ length: share === 0 ? 0 : requestsPerBurst }, (_, index): PlannedOperation => {
      const request = requests[(burst * share + (index % share)) % requests.length] as PlannedOperation
      const { client: planned, node, body, copies, appends } = request
      const needsLastReply = Boolean(copies ?? appends)
      const reusedClient = needsLastReply ? lastClients.get(planned) : undefined
      const client = reusedClient ?? `c${++clients}`
      lastClients.set(planned, client)
      return { at, client, node, body, ...(copies && { copies }), ...(appends && { appends }) }
    }),
  )
}
