import { cite, format, type Mistake, type Run, type Violation } from '#checks'
import { fireAndForget, neverForwards } from '#mistakes'
import { dominatesOrEquals, getVectorEntry, isLwwMode, mergeVectors } from '#stores'
import { containsValue, type Value } from '#trace'
import { findFinalReads } from './checks.ts'
import {
  describeVersionedWrite,
  findDeviation,
  findTransitions,
  formatVersion,
  formatVersions,
  getReads,
  getWritesUntil,
} from './model.ts'
import { findOnlyWrite, getWrites, type Write } from './writes.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'vector-keyed-by-node',
    title: 'Vectors keyed by node instead of client',
    cause:
      'On each write, the node increments the vector entry for itself instead of the one for the client. ' +
      "All clients of that node share the entry, so one client's blind write appears to dominate another's.",
    fix: 'Increment the entry for the client, which is the src of the vv_write message.',
    *evidence(run, finding) {
      const write = findWrongVector(run, finding)
      if (!write?.reportedVc) return
      const { node, context, reportedVc } = write
      const { client } = write.operation
      const countsClient = getVectorEntry(reportedVc, client) !== getVectorEntry(context, client)
      if (getVectorEntry(reportedVc, node) > 0 && !countsClient)
        yield citeWrite(write, `The vector counts ${node} instead of ${client}.`)
    },
  },
  {
    slug: 'vector-includes-unread-writes',
    title: 'Write dominates versions its client never read',
    cause:
      "The new vector may be built from the node's stored siblings or counters instead of the context alone, " +
      'as if the client had read every sibling.',
    fix: "Copy the context, then set the writing client's entry to its next counter value. Don't merge in the stored vectors.",
    *evidence(run, finding) {
      const write = findWrongVector(run, finding)
      if (!write?.reportedVc) return
      const { key, vc, reportedVc, received } = write
      const unread = Object.keys(reportedVc).filter(
        (id) => getVectorEntry(reportedVc, id) > getVectorEntry(vc, id),
      )
      // The extra entries must come from earlier writes to this key.
      const written = mergeVectors(getWritesUntil(run, key, received).map(({ vc }) => vc))
      if (unread.length === 0 || !dominatesOrEquals(written, reportedVc)) return
      const remark = `The vector includes writes by ${format.list(unread)} that aren't in the context.`
      yield citeWrite(write, remark)
    },
  },
  {
    slug: 'reused-vector-counter',
    title: "A client's counter is too low",
    cause:
      "The node may compute the counter from the write's context or from a stale count. " +
      "If it reuses a counter value, two versions can get the same vector, and replicas can't tell them apart.",
    fix: "Check that a write sets its client's entry to the number of that client's writes to the key, whatever the context says.",
    *evidence(run, finding) {
      const write = findWrongVector(run, finding)
      if (!write?.reportedVc) return
      const { client } = write.operation
      const counter = getVectorEntry(write.reportedVc, client)
      const expected = getVectorEntry(write.vc, client)
      if (counter > 0 && counter < expected)
        yield citeWrite(write, `But ${client} had already written this key ${format.times(expected - 1)}.`)
    },
  },
  {
    slug: 'overwrites-siblings',
    title: 'A concurrent write leaves no siblings',
    cause:
      'A write may replace every stored version of the key, reads may return only the newest one, or the node may not start in vv mode.',
    fix: 'Check that a write removes only the versions that it dominates, and that a read returns all the others.',
    *evidence(run, finding) {
      const failing = findFailingTransition(run, finding)
      if (!failing?.isClientWrite || failing.expected.length < 2) return
      const conflicts = findConflicts(run).filter(({ isClientWrite }) => isClientWrite)
      const keptOnlyNew = conflicts.every(
        ({ after, incoming }) => after.length === 1 && after[0] === incoming[0],
      )
      // A single overwrite could have another cause.
      if (conflicts.length < 2 || !keptOnlyNew) return
      const text =
        `${failing.node} replaced ${formatVersions(failing.before)} with ${formatVersions(failing.after)}. ` +
        'Every concurrent write in the run left only the new version.'
      yield cite([failing.trigger], text)
    },
    isRefutedBy: (run) =>
      run.nodes.length === 1 && getReads(run).some(({ versions = [] }) => versions.length > 1),
  },
  {
    slug: 'duplicate-versions',
    title: 'Duplicate versions',
    cause:
      'Gossip delivers versions that the node already has. ' +
      'Neither copy dominates the other, so a merge that removes only dominated versions keeps both.',
    fix: 'Check that a merge recognizes two versions with equal vectors, and keeps just one of them.',
    // The array grows exponentially, so the program can hang or run out of memory.
    explainsCrashes: true,
    *evidence(run, finding) {
      if (finding && finding.reason !== 'duplicate-version') return
      for (const event of run.events('repeat')) {
        const write = findOnlyWrite(run, event.value)
        const { kind, from } = run.triggerOf(event)
        if (!write || kind !== 'node') continue
        const text =
          `At ${format.time(event.at)}, after a message from ${from}, ` +
          `${event.node} had several copies of ${formatVersion(write)} for ${format.value(write.key)}. ` +
          'It was written only once.'
        yield cite([event], text)
      }
    },
  },
  {
    slug: 'local-write-loses-to-skew',
    title: 'Local write loses to a faster clock',
    cause:
      "In lww mode, the node may discard a client's write when the stored version has a later timestamp. " +
      "If the node's clock is behind, the write is lost before it is even acknowledged.",
    fix: "Check that in lww mode, a client's write always gets a higher timestamp than the stored version.",
    *evidence(run, finding) {
      const failing = findFailingTransition(run, finding)
      if (!isLwwMode(run) || !failing?.isClientWrite) return
      const [write] = failing.incoming
      const [kept] = failing.after
      if (!write || !kept || kept.clock <= write.clock) return
      const text =
        `${write.node} acknowledged ${formatVersion(write)} at ${format.clockReading(write.clock)} on its own clock, ` +
        `but kept ${formatVersion(kept)}, written at ${format.clockReading(kept.clock)} on ${kept.node}'s clock.`
      yield cite([write.operation], text)
    },
    /** With a single node, a write can't lose to a peer with a faster clock. */
    isRefutedBy: (run, hasFailed) => hasFailed && run.nodes.length === 1 && isLwwMode(run),
  },
  { ...neverForwards, reasons: ['missing-version'] },
  { ...fireAndForget, reasons: ['missing-version'] },
  {
    slug: 'merge-drops-siblings',
    title: 'Merge drops concurrent versions',
    cause:
      "When the node merges a peer's versions, it loses concurrent versions that it should keep as siblings.",
    fix: 'Check that a merge combines the local and incoming versions, and removes only the dominated ones.',
    *evidence(run, finding) {
      const failing = findFailingTransition(run, finding)
      if (failing?.trigger.kind !== 'deliver' || failing.isClientWrite) return
      const { trigger, node, before, after, expected } = failing
      const lost = expected.filter((write) => !after.includes(write))
      if (before.length === 0 || expected.length < 2 || lost.length === 0) return
      const text =
        `After a message from ${trigger.src}, ` +
        `${node} had ${formatVersions(after)} but not the concurrent ${formatVersions(lost)}.`
      yield cite([trigger], text)
    },
    /** The bug is elsewhere if whole keys go missing, client writes lose siblings too, or a merge combines both sides. */
    isRefutedBy: (run) =>
      findFinalReads(run).some(({ read }) => read.versions?.length === 0) ||
      findConflicts(run).some(({ trigger, isClientWrite, before, after, wrong }) => {
        if (isClientWrite) return wrong.length > 0
        const body = trigger.kind === 'deliver' ? run.messageOf(trigger).event.body : undefined
        const isLocalOnly = (write: Write) =>
          before.includes(write) && !containsValue(body, write.value as Value)
        return after.some(isLocalOnly) && after.some((write) => !before.includes(write))
      }),
  },
]

/** The write that got a wrong vector, unless its node had already deviated from the model, which could be the cause. */
function findWrongVector(run: Run, finding?: Violation): Write | undefined {
  const write = findOnlyWrite(run, finding?.value)
  if (!write || finding?.reason !== 'wrong-vector') return undefined
  const deviation = findTransitions(run, write.key, write.node).find(({ wrong }) => wrong.length > 0)
  return deviation && deviation.trigger.id < write.received.id ? undefined : write
}

function citeWrite(write: Write, remark: string) {
  const { at, text } = describeVersionedWrite(write)
  return cite([write.operation], `At ${format.time(at)}, ${text} ${remark}`)
}

/** The transition in which the failing write was lost or wrongly kept. */
function findFailingTransition(run: Run, finding?: Violation) {
  const write = findOnlyWrite(run, finding?.value)
  const node = finding?.steps.find(({ isCause }) => isCause)?.node
  return finding && write && node ? findDeviation(run, write, node, finding.at) : undefined
}

/** All transitions that should have left siblings. */
function findConflicts(run: Run) {
  const keys = new Set(getWrites(run).map(({ key }) => key))
  const transitions = [...keys].flatMap((key) => run.nodes.flatMap((node) => findTransitions(run, key, node)))
  return transitions.filter(({ expected }) => expected.length > 1)
}
