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
import type { Plan } from '../../simulator/trace/plan.ts'
import {
  createDefaultRequest,
  findExistingValues,
  getMainRequestType,
  listObservedKeys,
  removeType,
} from './request-defaults.ts'

/** A request takes up to two ticks, so requests must be a few milliseconds apart. */
const maxRequestsPerSecond = 200

const removeProbability = 0.25

/** Returns one request of each type, with defaults for sending it to `node` at the end of the plan. */
export function listRequests(grader: Grader, plan: Plan, node: string): Body[] {
  const main = getMainRequestType(grader)
  const rank = (type: string) => (type === main ? 0 : type === 'topology' ? 2 : 1)
  // Always the same key, so that two writes with the defaults conflict.
  const [key = ''] = listObservedKeys(plan)
  return Object.keys(grader.contract)
    .sort((a, b) => rank(a) - rank(b))
    .map((type) => createDefaultRequest(grader, plan, { type, node, key }))
}

/** Gives a new playground something to show, if its task has writes that spread. */
export function addOpeningWrite(grader: Grader, plan: Plan): Plan {
  const [node = ''] = plan.nodes
  const [key = ''] = listObservedKeys(plan)
  if (plan.replicas === undefined || plan.replicas.kind === 'membership') return plan
  const type = getMainRequestType(grader)
  return sendRequest(grader, plan, node, createDefaultRequest(grader, plan, { type, node, key }))
}

/** Sends a request as the task's clients would. Prefer it to a `request` action, which never reads before writing. */
export function sendRequest(grader: Grader, plan: Plan, node: string, body: Body, isTraffic = false): Plan {
  const request = {
    kind: 'request',
    node,
    timeoutMs: defaultRequestTimeoutMs,
    ...(isTraffic && { isTraffic }),
  } as const
  const spec = grader.playground?.readBeforeWrite
  if (spec === undefined || body.type !== getMainRequestType(grader))
    return applyAction(plan, { ...request, body })
  const client = findSessionClient(plan, node, body.type)
  const isEdited = Object.keys(body[spec.field] ?? {}).length > 0
  const isFirstWrite = !plan.operations.some(
    (earlier) => earlier.body.type === body.type && earlier.body.key === body.key,
  )
  if (isEdited || isFirstWrite) return applyAction(plan, { ...request, client, body })
  const read = applyAction(plan, { ...request, client, body: { type: spec.readType, key: body.key ?? null } })
  return applyAction(read, { ...request, client, body, copies: { [spec.field]: spec.field } })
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
  return sendRequest(grader, plan, node, createDefaultRequest(grader, plan, { type, node, key }), true)
}

/**
 * Version vectors have an entry per client, so each node's writes share one. A crash starts a new session, because the
 * node forgets the client's counter.
 */
function findSessionClient({ operations, faults }: Plan, node: string, writeType: string): string {
  const last = operations.findLast(
    (operation) => operation.node === node && operation.body.type === writeType,
  )
  const hasCrashedSince = (at: number) =>
    faults.some((fault) => fault.kind === 'crash' && fault.node === node && (fault.restartAt ?? at) >= at)
  return last === undefined || hasCrashedSince(last.at) ? getUnusedClient(operations) : last.client
}
