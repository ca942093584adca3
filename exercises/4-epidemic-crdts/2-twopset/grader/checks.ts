import { fail, format, groupBy, type Run, type Step, skip, step } from '#checks'
import { convergeWithinMs, type ReplySchemas } from '#scenarios'
import {
  customEncodingNote,
  describeReorderedRemoval,
  explainByExchanges,
  explainLateReplies,
  explainReappearance,
  findRemovals,
  findReorderedRemoval,
  type MergeLawsSpec,
  type RemovableSetSpec,
  type SetWorkload,
  senderHadValue,
  usesCustomEncoding,
} from '#sets'
import {
  type Contract,
  containsValue,
  isAcknowledged,
  isLateReply,
  type Operation,
  type Value,
  valueKey,
} from '#trace'
import { baseWorkload } from '../../../shared/sets.ts'

export const contract: Contract = {
  add: { element: 'value' },
  remove: { element: 'value' },
  merge: { add_set: 'values', remove_set: 'values' },
  read: {},
}

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {} },
  // `rejectsRemovesOfAbsentElements` decides whether the error is justified.
  remove: { type: 'remove_ok', fields: {}, errors: [20] },
  merge: { type: 'merge_ok', fields: {} },
  read: { type: 'read_ok', fields: { elements: 'values' } },
}

export const workload: SetWorkload = {
  ...baseWorkload,
  merge: { writeType: 'merge', valuesField: 'add_set', tombstonesField: 'remove_set' },
  removeType: 'remove',
}

export const twoPhaseSet: RemovableSetSpec = {
  kind: 'removable-set',
  workload,
  removeCancels: 'all',
  convergeWithinMs,
}

/** Splits a request into adds (+) and tombstones (-). A rejected remove has no effect. */
export const laws: MergeLawsSpec = {
  splitUpdate({ type, element, add_set, remove_set }, reply) {
    const toIds = (sign: string, list: unknown) => (list as Value[]).map((value) => sign + valueKey(value))
    if (reply.type === 'error') return type === 'remove' ? [] : undefined
    if (reply.type !== `${type}_ok` || type === 'read') return undefined
    if (type === 'merge') return [...toIds('+', add_set), ...toIds('-', remove_set)]
    return toIds(type === 'add' ? '+' : '-', [element])
  },
  formatUpdate({ type, element, add_set, remove_set }, reply) {
    if (type === 'merge') return `merge +${format.value(add_set)} -${format.value(remove_set)}`
    const error = reply.type === 'error' ? ` (error ${format.value(reply.code)})` : ''
    return `${type} ${format.value(element)}${error}`
  },
}

export function* staysRemoved(run: Run) {
  const resurrections = findResurrections(run)
  const others = resurrections.length === 1 ? '' : ` This happened ${format.times(resurrections.length)}.`
  for (const { node, value, removal, reappearance } of resurrections) {
    const action = removal.kind === 'forget' ? 'removed' : 'acknowledged a tombstone for'
    yield fail({
      reason: removal.kind === 'forget' ? 'element-resurrected' : 'tombstone-ignored',
      message: `${format.value(value)} appeared on ${node} after it was removed. Removal must be permanent.${others}`,
      value,
      steps: [
        step.decisive(step.event(removal, `${node} ${action} ${format.value(value)}.`, value)),
        ...explainReappearance(run, twoPhaseSet, reappearance),
      ],
    })
  }
}

/** Every node must drop an element within 5 s of its removal or the last heal, whichever is later. */
export function* removalsConverge(run: Run) {
  const faultFreeAt = Math.max(run.healedAt ?? 0, run.plan.faultFreeAt ?? 0)
  const removals = [...findRemovals(run, workload)].flatMap(([value, requests]) => {
    const removal = requests.find(isAcknowledged)
    if (!removal?.reply) return []
    const deadline = Math.max(faultFreeAt, removal.reply.at) + convergeWithinMs
    const holders = run.nodes.filter((node) => findSpansAfter(run, node, value, deadline).length > 0)
    return { value, removal, ackAt: removal.reply.at, deadline, holders }
  })
  if (removals.length === 0) yield skip('no removal was acknowledged')
  const stale = removals.filter(({ deadline, holders }) => deadline <= run.plan.until && holders.length > 0)
  const otherCount = stale.length - 1
  const others = otherCount === 0 ? '' : ` This also affected ${format.count(otherCount, 'other element')}.`
  const heal = run.events('heal').at(-1)
  for (const element of stale) {
    const { value, removal, ackAt, deadline, holders } = element
    // A node that never got the tombstone may accept an add long after the deadline.
    const storedAt = Math.min(
      ...holders
        .flatMap((node) => findSpansAfter(run, node, value, deadline))
        .map(({ startEvent }) => startEvent.at),
    )
    const detail =
      storedAt > deadline ? `stored it after that, starting at ${format.time(storedAt)}` : 'had it after that'
    const dueTime = format.time(deadline)
    yield fail({
      reason: 'removal-not-propagated',
      message:
        `${format.value(value)} should be gone from every node by ${dueTime}, ` +
        `but ${format.list(holders)} ${detail}.${others}`,
      at: Math.max(deadline, storedAt),
      value,
      nodes: holders,
      actual: { nodes: holders, affectedValues: stale.length },
      steps: [
        step.requested(removal, value),
        heal && heal.at > ackAt && step.fault(heal),
        ...explainStaleElement(run, element),
      ],
    })
  }
}

const findSpansAfter = (run: Run, node: string, value: Value, time: number) =>
  run.replicas.spansOf(node, value).filter(({ to }) => to > time)

/** The tombstones that clients merged, each with the delivery of its ack. */
export const findMergedTombstones = (run: Run) =>
  run.exchanges('merge').flatMap(({ node, request, operation }) => {
    const ack = operation.sent.reply?.deliveries[0]
    return ack ? (request.remove_set as Value[]).map((value) => ({ node, value, event: ack })) : []
  })

/** Elements that appeared on a node after they had disappeared from it, or after it had acknowledged a tombstone. */
export function findResurrections(run: Run) {
  const keyOf = ({ node, value }: { node: string; value: Value }) => `${node} ${valueKey(value)}`
  const disappearances = run
    .events('forget')
    .map((event) => ({ node: event.node, value: event.value, event }))
  const inOrder = [...disappearances, ...findMergedTombstones(run)].sort((a, b) => a.event.id - b.event.id)
  const removals = groupBy(inOrder, keyOf)
  return run.events('learn').flatMap((reappearance) => {
    const { node, value, id } = reappearance
    const removal = removals.get(keyOf(reappearance))?.[0].event
    return removal && removal.id < id ? { node, value, removal, reappearance } : []
  })
}

type StaleElement = { value: Value; removal: Operation; ackAt: number; deadline: number; holders: string[] }

function explainStaleElement(run: Run, { value, removal, ackAt, deadline, holders }: StaleElement): Step[] {
  const node = holders.includes(removal.node) ? removal.node : (holders[0] as string)
  const label = format.value(value)
  const latest = findResurrections(run).findLast((found) => found.node === node && found.value === value)
  if (latest) return explainReappearance(run, twoPhaseSet, latest.reappearance)
  const link = { from: removal.node, to: node }
  const since = removal.sent.deliveries[0] ?? removal.sent.event
  const gap = { ...link, since, until: deadline, element: value }
  const appearance = run.replicas.learned(value).get(node)
  if (appearance && appearance.at > deadline) {
    const text = `${label} appeared on ${node}, although its tombstone should have been there by ${format.time(deadline)}.`
    const { message } = run.triggerOf(appearance)
    const mention = run
      .messages({ to: node, carrying: value })
      .find(({ event, deliveries: [first] }) => event.at >= ackAt && first && first.at <= deadline)
    const received = mention ? [{ ...step.received(mention, undefined, { value }), value }] : []
    return [
      ...(explainLateReplies(run, gap) ?? received),
      ...(message ? [step.received(message, undefined, { value })] : []),
      step.event(appearance, text, value),
    ]
  }
  const notRemoved = step.missing(deadline, `${node} still hadn't removed ${label}.`, { node, value })
  if (node === removal.node) return [step.replied(removal, value), notRemoved]
  const received = run
    .messages({ to: node })
    .filter(({ event, deliveries }) => event.at >= ackAt && deliveries[0])
    .filter((message) => !senderHadValue(run, message, value) && !isLateReply(message))
  if (received.length > 0 && usesCustomEncoding(run))
    return [notRemoved, step.note(deadline, customEncodingNote)]
  const reordered = findReorderedRemoval(run, value, removal, node)
  if (reordered) return describeReorderedRemoval(node, value, reordered)
  const mentions = received.filter(({ event }) => containsValue(event.body, value))
  const lastMention = mentions.findLast(({ event }) => event.at < deadline) ?? mentions[0]
  const text = `${removal.node}'s removal of ${label} hadn't reached ${node}.`
  const asPush = lastMention?.deliveries[0]
    ? [step.delivered(lastMention.deliveries[0], lastMention.event.body, value), notRemoved]
    : [step.missing(deadline, text, { node: removal.node, link, value })]
  return explainByExchanges(run, gap, asPush)
}
