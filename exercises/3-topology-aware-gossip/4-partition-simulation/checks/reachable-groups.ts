import {
  customEncodingNote,
  explainMissingValue,
  type Finding,
  fail,
  findSendsTo,
  formatList,
  formatTime,
  formatValue,
  getLearnEvents,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  runEndTime,
  type Step,
  step,
  usesCustomEncoding,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import type { Operation, Value } from '#trace'
import { type BlocklistHistory, getBlocklists } from './blocklist-history.ts'

/** Nodes that can all reach each other directly, and no other node, for an interval. */
type Group = { nodes: string[]; from: number; to: number; isWholeCluster: boolean }

/** Finds the groups in each interval between consecutive `partition` or `heal` commands. */
export function findGroups(run: Run): Group[] {
  const blocklists = getBlocklists(run)
  const { events, plan } = run.trace
  const commands = blocklists.commands()
  const endAt = runEndTime(run)
  const groups: Group[] = []
  for (const [index, command] of [undefined, ...commands].entries()) {
    const ackId = Math.max(command?.ackId ?? 0, ...commands.slice(0, index).map((earlier) => earlier.ackId))
    const from = command === undefined ? 0 : (events[ackId]?.at ?? Number.POSITIVE_INFINITY)
    const next = commands[index]
    const to = next === undefined ? endAt : (events[next.arrivalId]?.at ?? endAt)
    if (from < to)
      groups.push(...findGroupsBefore(plan.nodes, blocklists, next?.arrivalId ?? events.length, { from, to }))
  }
  return groups
}

function findGroupsBefore(
  nodes: string[],
  blocklists: BlocklistHistory,
  eventId: number,
  span: { from: number; to: number },
): Group[] {
  const reachable = new Map(
    nodes.map((node) => {
      const reaches = (other: string) =>
        !blocklists.at(node, eventId - 1).possibly.has(other) &&
        !blocklists.at(other, eventId - 1).possibly.has(node)
      return [node, nodes.filter((other) => other === node || reaches(other))]
    }),
  )
  const isGroup = (members: string[]) =>
    members.every((node) => String(reachable.get(node)) === String(members))
  const distinct = new Map([...reachable.values()].map((members) => [String(members), members]))
  return [...distinct.values()]
    .filter((members) => members.length > 1 && isGroup(members))
    .map((members) => ({ ...span, nodes: members, isWholeCluster: members.length === nodes.length }))
}

type LateValue = {
  value: Value
  write: Operation
  group: Group
  since: number
  deadline: number
  missing: string[]
}

/** A value that one member stored or acked must reach its whole group within `withinMs`. Time before the group formed doesn't count. */
export function checkGroupConvergence(run: Run, withinMs: number, scope: 'partitions' | 'cluster'): Finding {
  const groups = findGroups(run).filter(
    ({ isWholeCluster, from, to }) => isWholeCluster === (scope === 'cluster') && to - from > withinMs,
  )
  const late = groups.flatMap((group) => findLateValues(run, withinMs, group))
  const [first] = late
  if (first === undefined) return holds
  const { value, group, since, deadline, missing } = first
  const members = group.isWholeCluster ? 'all nodes' : formatList(group.nodes)
  return fail({
    reason: group.isWholeCluster ? 'cluster-not-converged' : 'group-not-converged',
    message: `${formatList(missing)} didn't receive ${formatValue(value)} by ${formatTime(deadline)}, although a reachable node had it from ${formatTime(since)}. ${pluralize(late.length, 'value')} missed the ${formatTime(withinMs)} deadline.`,
    at: deadline,
    value,
    actual: { missing },
    steps: [
      step.note(group.from, `From here on, ${members} could reach each other.`),
      ...explainLateValue(run, first),
    ],
  })
}

function findLateValues(run: Run, withinMs: number, group: Group): LateValue[] {
  return [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
    const write = operations[0] as Operation
    const learned = run.index.replicaState.get(key)?.learned
    const learnTimes = group.nodes.flatMap((node) => learned?.get(node)?.at ?? [])
    const ackTimes = operations.flatMap(({ node, reply }) =>
      group.nodes.includes(node) && reply?.body.type === `${workload.writeType}_ok` ? reply.at : [],
    )
    const since = Math.max(Math.min(...learnTimes, ...ackTimes), group.from)
    const deadline = since + withinMs
    if (deadline >= group.to) return []
    const missing = group.nodes.filter((node) => (learned?.get(node)?.at ?? deadline + 1) > deadline)
    const value = write.request[workload.valueField] as Value
    return missing.length === 0 ? [] : [{ value, write, group, since, deadline, missing }]
  })
}

function explainLateValue(run: Run, { value, write, group, missing, since, deadline }: LateValue): Step[] {
  const learned = getLearnEvents(run, value)
  const holder = [...learned.keys()].find((node) => group.nodes.includes(node) && !missing.includes(node))
  const [node] = missing
  if (holder === undefined || node === undefined) return explainMissingValue(run, value, missing, write)
  // Only sends within the group matter. Across a block, not sending is correct.
  const sends = findSendsTo(run, value, node).filter(
    ({ event: { src, at } }) => group.nodes.includes(src) && at >= group.from && at <= deadline,
  )
  const lastSend = sends.at(-1)
  const steps = [step.requested(write, value)]
  if (lastSend !== undefined) steps.push(step.sent(lastSend, value))
  else if (usesCustomEncoding(run)) steps.push(step.note(deadline, customEncodingNote, { node }))
  else {
    const text = `${holder} had ${formatValue(value)}, but no reachable node sent it to ${node} before the deadline.`
    steps.push(step.missing(since, text, { node: holder, link: { from: holder, to: node }, value }))
  }
  const delivery = lastSend?.deliveries.find(({ at }) => at <= deadline) ?? lastSend?.drops[0]
  if (delivery) steps.push(step.cause({ ...step.event(delivery, `${node} didn't store it.`, value), node }))
  const learn = learned.get(node)
  return learn === undefined ? steps : [...steps, step.stateChanged(learn)]
}
