import { isDeepStrictEqual } from 'node:util'
import type { Grader } from '../../rules/grader/grader.ts'
import { getNodeState } from '../../rules/scenarios/active-faults.ts'
import {
  advancePlan,
  applyAction,
  defaultRequestTimeoutMs,
  getUnusedClient,
  requireNumber,
} from '../../rules/scenarios/live-plan.ts'
import { pickRandom } from '../../rules/scenarios/sampling.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import { createRng } from '../../simulator/random.ts'
import { listUnreadKeys } from '../../simulator/trace/observed-keys.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import {
  createDefaultRequest,
  findExistingValues,
  getMainRequestType,
  listObservedKeys,
  removeType,
} from './request-defaults.ts'
import { isOpeningWrite } from './setup.ts'

/** A request takes up to two ticks, so requests must be a few milliseconds apart. */
const maxRequestsPerSecond = 200

const removeProbability = 0.25

/** Returns one request of each type, with defaults for sending it to `node` at the end of the plan. */
export function listRequests(grader: Grader, plan: Plan, node: string): Body[] {
  const main = getMainRequestType(grader)
  const rank = (type: string) => (type === main ? 0 : type === 'topology' ? 2 : 1)
  return Object.keys(grader.contract)
    .sort((a, b) => rank(a) - rank(b))
    .map((type) => createDefaultRequest(grader, plan, { type, node }))
}

/** Gives a new playground something to show, if its task has writes that spread. */
export function addOpeningWrite(grader: Grader, plan: Plan): Plan {
  const [node = ''] = plan.nodes
  if (plan.replicas === undefined || plan.replicas.kind === 'membership') return plan
  const type = getMainRequestType(grader)
  return sendRequest(grader, plan, node, createDefaultRequest(grader, plan, { type, node }))
}

/** The task's other setups that could replace the plan's own. */
export function listOtherSetups({ playground }: Grader, { operations }: Plan): Body[] {
  return (playground?.setups ?? []).filter((setup) =>
    operations.some(
      ({ isSetup, body }) => isSetup && body.type === setup.type && !isDeepStrictEqual(body, setup),
    ),
  )
}

/** A program may assume that its setup precedes every write, so this changes the start of the run. */
export function replaceSetup(plan: Plan, body: Body): Plan {
  const operations = plan.operations.map((operation) =>
    operation.body.type === body.type ? { ...operation, body } : operation,
  )
  return { ...plan, operations }
}

/** A restarted node has forgotten which of the task's setups the run has, so it gets that request again. */
export function repeatSetup(grader: Grader, plan: Plan, node: string): Plan {
  const type = grader.playground?.setups?.[0]?.type
  const setup = plan.operations.find(({ isSetup, body }) => isSetup && body.type === type)
  return setup ? sendRequest(grader, plan, node, setup.body) : plan
}

/** How the request can get one of its fields from a read, if the task allows that. */
export function findReadBeforeWrite(grader: Grader, { type }: Body) {
  return type === getMainRequestType(grader) ? grader.playground?.readBeforeWrite : undefined
}

/** Sends a request from the client that the task would use, and observes its keys. Only `readsFirst` changes the body. */
export function sendRequest(
  grader: Grader,
  plan: Plan,
  node: string,
  body: Body,
  { readsFirst = false, isTraffic = false } = {},
): Plan {
  const request = {
    kind: 'request',
    node,
    timeoutMs: defaultRequestTimeoutMs,
    ...(isTraffic && { isTraffic }),
  } as const
  const observed = addToKeySample(plan, body)
  const spec = findReadBeforeWrite(grader, body)
  if (spec === undefined) return applyAction(observed, { ...request, body })
  const client = findSessionClient(plan, node, body.type)
  if (!readsFirst) return applyAction(observed, { ...request, client, body })
  const { readType, field } = spec
  const read = applyAction(observed, { ...request, client, body: { type: readType, key: body.key ?? null } })
  return applyAction(read, { ...request, client, body: { ...body, [field]: {} }, copies: { [field]: field } })
}

/** A graded run observes only the keys that it lists. Listing another one repeats the run, and so reveals the key's past. */
function addToKeySample(plan: Plan, body: Body): Plan {
  const unread = listUnreadKeys(body, plan)
  if (unread.length === 0 || plan.observe === undefined) return plan
  return { ...plan, observe: { ...plan.observe, keys: [...listObservedKeys(plan), ...unread] } }
}

/**
 * Advances the plan, and sends the main request to random running nodes at fixed times. The result doesn't depend on
 * how the time is split across calls, except that it can end up to 2 ms late, once the last request is sent.
 */
export function advanceWithTraffic(grader: Grader, plan: Plan, ms: number, requestsPerSecond: number): Plan {
  requireNumber('The request rate', requestsPerSecond, 0, maxRequestsPerSecond)
  if (requestsPerSecond === 0) return advancePlan(plan, ms)
  const end = plan.until + ms
  const getTime = (slot: number) => Math.round((slot * 1000) / requestsPerSecond)
  let next = plan
  for (let slot = Math.floor((plan.until * requestsPerSecond) / 1000); getTime(slot) < end; slot++)
    if (getTime(slot) >= next.until)
      next = sendTraffic(grader, advancePlan(next, getTime(slot) - next.until), slot)
  return advancePlan(next, Math.max(0, end - next.until))
}

function sendTraffic(grader: Grader, plan: Plan, slot: number): Plan {
  const running = plan.nodes.filter((node) => getNodeState(plan, node, plan.until) === 'running')
  if (running.length === 0) return plan
  const rng = createRng(plan.seed, `traffic ${slot}`)
  const node = pickRandom(rng, running)
  const key = pickRandom(rng, listObservedKeys(plan))
  const removes =
    removeType in grader.contract &&
    rng() < removeProbability &&
    findExistingValues(grader, plan, node).local !== undefined
  const type = removes ? removeType : getMainRequestType(grader)
  const body = createDefaultRequest(grader, plan, { type, node, key })
  const readsFirst = plan.operations.some(
    (earlier) => earlier.body.type === type && earlier.body.key === body.key,
  )
  return sendRequest(grader, plan, node, body, { readsFirst, isTraffic: true })
}

/**
 * Version vectors have an entry per client, so each node's writes share one. A crash starts a new session, because the
 * node forgets the client's counter. The opening write has its own client, so that the user's first write conflicts with it.
 */
function findSessionClient(plan: Plan, node: string, writeType: string): string {
  const { operations, faults } = plan
  const last = operations.findLast(
    (operation) =>
      operation.node === node && operation.body.type === writeType && !isOpeningWrite(plan, operation),
  )
  const hasCrashedSince = (at: number) =>
    faults.some((fault) => fault.kind === 'crash' && fault.node === node && (fault.restartAt ?? at) >= at)
  return last === undefined || hasCrashedSince(last.at) ? getUnusedClient(operations) : last.client
}
