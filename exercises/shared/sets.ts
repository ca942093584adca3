import { fail, format, maxBy, type Run, step } from '#checks'
import {
  createLimitRuns,
  isolatedSetup,
  type PlanSetup,
  permutations,
  type ReplicaWrite,
  type Rng,
  replicaDefaults,
  scriptSetup,
  toShuffled,
  withDuplicates,
} from '#scenarios'
import {
  checkSetModel,
  getHappensBefore,
  judgeElements,
  type RemovableSetSpec,
  type SetWorkload,
} from '#sets'
import type { PlanDraft } from '#trace'
import { type Body, getMessageBytes, type Operation, type Value } from '#trace'
import { protocolCheck } from './checks.ts'
import { findDelayedReply } from './delayed-replies.ts'

// Requests, plans and checks that the set CRDTs share.

export const baseWorkload: SetWorkload = {
  writeType: 'add',
  valueField: 'element',
  readType: 'read',
  valuesField: 'elements',
}

export const addRequest = (element: Value): Body => ({ type: 'add', element })
export const removeRequest = (element: Value): Body => ({ type: 'remove', element })

/** A write that replaces a value removes that element. */
export const toSetRequests = (writes: ReplicaWrite[]) =>
  writes.map(({ at, node, value, replaces }) => ({
    at,
    node,
    body: replaces === undefined ? addRequest(value) : removeRequest(replaces),
  }))

/** Just after the convergence deadline that starts with an update or a heal at `at`. */
export const afterDeadline = (at: number) => at + replicaDefaults.settleMs

/** One client sends the updates to a single node, and reads after each one. */
export const readAfterEach = (updates: Body[]): PlanSetup =>
  scriptSetup(updates.flatMap((request) => [{ request }, { request: { type: 'read' } }]))

/** An isolated replica for each order of the updates. For every third order, another also receives a duplicate. */
export function inEveryOrder(rng: Rng, updates: Body[]): PlanSetup {
  const orders = permutations(toShuffled(rng, updates).map((body) => ({ body })))
  const repeated = orders.filter((_, index) => index % 3 === 0).map((order) => withDuplicates(rng, order, 1))
  return isolatedSetup([...orders, ...repeated], 600)
}

/** The first of the largest messages between nodes in this interval, if there were any. */
export function findLargestMessage(run: Run, from: number, to = Number.POSITIVE_INFINITY) {
  const messages = run.messages({ since: from, before: to })
  const sent = maxBy(messages, getMessageBytes)
  return { sent, bytes: sent ? getMessageBytes(sent) : 0 }
}

/** The removes that reached a node, and whether it had the element then. That's unknown if a read failed. */
export function findRemoves(run: Run) {
  if (run.events('unreadable').length > 0) return []
  return run.requests('remove').flatMap((operation) => {
    const value = operation.request.element as Value
    const arrival = operation.sent.deliveries[0]
    if (!arrival) return []
    return { operation, value, arrival, wasPresent: run.replicas.has(operation.node, value, arrival) }
  })
}

type Remove = ReturnType<typeof findRemoves>[number]

/**
 * Whether the element may have come and gone, or gone and come back, while a remove was in progress. No read shows that
 * if the node applies several updates in one step.
 */
function mayHaveFlipped(
  run: Run,
  spec: RemovableSetSpec,
  { operation, value, arrival, wasPresent }: Remove,
): boolean {
  const { node, sent } = operation
  const hasAppeared = (run.replicas.learned(value).get(node)?.id ?? Infinity) < arrival.id
  // An element of a 2P-Set never comes back.
  if (spec.removeCancels === 'all' && hasAppeared) return false
  const replyId = (sent.reply?.event ?? arrival).id
  const updates = judgeElements(run, spec).find((element) => element.value === value)?.updates ?? []
  const overlapping = updates.filter((update) => {
    if (update.operation === operation || update.arrival.id > replyId) return false
    if (update.node === node) return !hasRepliedBefore(update.operation, arrival)
    return findDelayedReply(operation) !== undefined && getHappensBefore(run)(update.arrival, node, replyId)
  })
  const overlaps = (kind: 'add' | 'remove') => overlapping.some((update) => update.kind === kind)
  return overlaps('add') && (!wasPresent || overlaps('remove'))
}

const hasRepliedBefore = ({ sent }: Operation, { id }: { id: number }): boolean =>
  (sent.reply?.event.id ?? Infinity) < id

/** A remove's reply must match the node's set at some moment between the request's arrival and that reply. */
function* repliesToRemoves(run: Run, spec: RemovableSetSpec, { checksModel }: RemoveOptions) {
  for (const remove of findRemoves(run)) {
    const { operation, value, arrival, wasPresent } = remove
    const { node, reply } = operation
    const changedLater = run.replicas
      .spansOf(node, value)
      .flatMap(({ startEvent, endEvent }) => [startEvent, endEvent])
      .some((change) => change && change.id > arrival.id && change.cause !== arrival.id)
    // If the reply was delayed, gossip may have changed the set in the meantime.
    if (!reply || (reply.at > arrival.at && changedLater)) continue
    const isRejected = reply.body.type === 'error' && reply.body.code === 20
    if (isRejected !== wasPresent || mayHaveFlipped(run, spec, remove)) continue
    const element = judgeElements(run, spec).find((other) => other.value === value)
    // If the node's reads were already wrong, then its reply may be right.
    if (element?.deviations.some((wrong) => wrong.node === node && wrong.event.id < arrival.id)) {
      if (!checksModel) yield checkSetModel(run, spec)
      return
    }
    const label = format.value(value)
    yield fail({
      reason: wasPresent ? 'valid-remove-rejected' : 'invalid-remove-accepted',
      // Gossip may have brought a removal that the node's reads ignore, so a rejection isn't called wrong.
      message: wasPresent
        ? `${node}'s reads included ${label}, but it replied to a remove with error 20, "not found".`
        : `${node} didn't have ${label}, so removing it should fail with error 20.`,
      at: arrival.at,
      value,
      steps: [step.requested(operation, value), step.replied(operation, value)],
    })
  }
}

/** `checksModel` is set if another of the task's checks reports a node whose reads contradict the reference model. */
type RemoveOptions = { checksModel: boolean }

export const rejectsRemovesOfAbsentElements = (spec: RemovableSetSpec, options: RemoveOptions) =>
  protocolCheck('A remove replies remove_ok if the node has the element, and error 20 otherwise.', (run) =>
    repliesToRemoves(run, spec, options),
  )

/** The limit runs of a set. */
export const createSetLimitRuns = (
  plan: (setup: PlanSetup) => PlanDraft,
  { canRemove }: { canRemove: boolean },
) =>
  createLimitRuns({
    judgedAs: 'generated',
    hasPartitions: true,
    canRunAlone: true,
    canRemove,
    plan: ({ nodes, writes, faults, quietAt }) =>
      plan({
        nodes,
        faults,
        readAt: afterDeadline(quietAt),
        requests: writes.map(({ at, node, element, isRemove }) => ({
          at,
          node,
          body: isRemove ? removeRequest(element) : addRequest(element),
        })),
      }),
  })
