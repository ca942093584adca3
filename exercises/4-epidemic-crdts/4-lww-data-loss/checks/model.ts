import {
  describeDeviation,
  findMaximalVersions,
  findMessagesContaining,
  findSearchToken,
  formatValue,
  getStoreHistory,
  type Run,
  type Step,
} from '#checks'
import { type EventOf, isClient } from '#trace'
import { formatVersions, getWrites, isLwwMode, type VersionedWrite } from './writes.ts'

/** A node handling a message or timer, with its versions of one key and those that the reference model expects. */
export type Transition = {
  trigger: EventOf<'deliver' | 'timer'>
  node: string
  isClientWrite: boolean
  before: VersionedWrite[]
  incoming: VersionedWrite[]
  after: VersionedWrite[]
  expected: VersionedWrite[]
}

/** The reference model: the versions that remain once a replica has merged all these writes to one key. */
export function findSurvivors(run: Run, writes: VersionedWrite[]): VersionedWrite[] {
  if (!isLwwMode(run)) return findMaximalVersions(writes)
  return writes.toSorted((a, b) => a.clock - b.clock || a.node.localeCompare(b.node)).slice(-1)
}

/**
 * The events that changed a node's versions of the key, or should have, in order. The protocol is the learner's own, so
 * a message counts as carrying a write if it contains the value. This heuristic only explains failures; it never causes one.
 */
export function findTransitions(run: Run, key: string): Transition[] {
  const history = getStoreHistory(run)
  const writes = getWrites(run).filter((write) => write.key === key)
  const byEntry = new Map(writes.map((write) => [write.entryId, write]))
  // The observer can't distinguish two writes of the same value.
  if (!history.observedKeys.includes(key) || byEntry.size < writes.length) return []
  const transitions = run.trace.plan.nodes.flatMap((node) => {
    const spans = history.spans(node, key)
    if (spans.some(({ entryId }) => !byEntry.has(entryId))) return []
    const arrivals = writes.flatMap((write) => findArrivals(run, write, node).map((id) => ({ id, write })))
    const changes = spans.flatMap(({ startEvent, endEvent }) => [startEvent.cause, endEvent?.cause])
    return [...new Set([...changes, ...arrivals.map(({ id }) => id)])].flatMap((id = -1): Transition[] => {
      const trigger = run.trace.events[id]
      if (trigger?.kind !== 'deliver' && trigger?.kind !== 'timer') return []
      const storedAfter = (causeId: number) =>
        spans
          .filter(
            ({ startEvent, endEvent }) =>
              (startEvent.cause ?? 0) <= causeId && causeId < (endEvent?.cause ?? Infinity),
          )
          .flatMap(({ entryId }) => byEntry.get(entryId) ?? [])
      const [before, after] = [storedAfter(id - 1), storedAfter(id)]
      const arrived = arrivals.filter((arrival) => arrival.id === id).map(({ write }) => write)
      const incoming = [...new Set([...arrived, ...after])].filter((write) => !before.includes(write))
      const isClientWrite = trigger.kind === 'deliver' && isClient(trigger.src) && incoming.length > 0
      const expected =
        isClientWrite && isLwwMode(run) ? incoming : findSurvivors(run, [...before, ...incoming])
      return [{ trigger, node, isClientWrite, before, incoming, after, expected }]
    })
  })
  return transitions.sort((a, b) => a.trigger.id - b.trigger.id)
}

/** The first delivery of a write that the node never stored. Storing a write late is allowed. */
function findArrivals(run: Run, write: VersionedWrite, node: string): number[] {
  if (getStoreHistory(run).everStored(node, write)) return []
  if (write.node === node) return [write.received.id]
  const token = findSearchToken(write.value)
  const messages = token === undefined ? [] : findMessagesContaining(run, token, node)
  const ids = messages.flatMap(({ deliveries, drops }) =>
    drops.length > 0 ? [] : deliveries.map(({ id }) => id),
  )
  return ids.length === 0 ? [] : [Math.min(...ids)]
}

export function isDeviation({ after, expected }: Transition): boolean {
  return after.length !== expected.length || expected.some((write) => !after.includes(write))
}

/** The first transition, up to time `until`, after which the node and the model disagree about this write. */
export function findDeviation(
  run: Run,
  write: VersionedWrite,
  node: string,
  until: number,
): Transition | undefined {
  return findTransitions(run, write.key).find(
    (transition) =>
      transition.node === node &&
      transition.trigger.at <= until &&
      transition.after.includes(write) !== transition.expected.includes(write),
  )
}

export function explainDeviation(
  run: Run,
  write: VersionedWrite,
  node: string,
  until: number,
): Step[] | undefined {
  const deviation = findDeviation(run, write, node, until)
  if (deviation === undefined) return undefined
  const { trigger, before, after, expected } = deviation
  const states = {
    before: `${formatVersions(before)} for ${formatValue(write.key)}`,
    after: `${formatVersions(after)} for ${formatValue(write.key)}`,
    expected: formatVersions(expected),
  }
  return describeDeviation(run, trigger, states, write.entryId)
}
