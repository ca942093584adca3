import { cite, format, type Mistake, type Run } from '#checks'
import { neverForwards, noTimer } from '#mistakes'
import { findAckedWrites } from '#sets'
import { findRemoves } from '../../../shared/sets.ts'
import { findMergedTombstones, findResurrections, workload } from './checks.ts'

/** An element that returns within this time counts as prompt. Any later, its tombstone may have expired. */
const promptMs = 3000

const findPromptResurrections = (run: Run) =>
  findResurrections(run).filter(({ removal, reappearance }) => reappearance.at - removal.at < promptMs)

export const mistakes: Mistake[] = [
  {
    slug: 'no-tombstones',
    title: 'Gossip restores removed elements',
    cause:
      'The node may keep no tombstone, or ignore or delete it when a copy of the element arrives. ' +
      'Old gossip then looks like a new add.',
    fix: 'Check that a remove leaves a tombstone, that no merge or add deletes it, and that it hides the element from then on.',
    *evidence(run) {
      for (const { node, value, removal, reappearance } of findResurrections(run)) {
        const { kind, from } = run.triggerOf(reappearance)
        if (kind !== 'node' || run.triggerOf(removal).body?.type !== 'remove') continue
        const text =
          `${node} removed ${format.value(value)} at ${format.time(removal.at)}, ` +
          `and gossip from ${from} restored it at ${format.time(reappearance.at)}. ` +
          'No remove ever blocked a later add.'
        yield cite([removal, reappearance], text)
      }
    },
    isRefutedBy: (run) => findBlockedAdds(run).length > 0,
  },
  {
    slug: 'tombstones-absent-element',
    title: 'Removing an absent element blocks a later add',
    cause:
      'The "remove" handler probably writes the tombstone even if the element is absent, so a later add has no effect.',
    fix: 'Check that "remove" changes nothing if the element is absent, and fails with error 20.',
    *evidence(run) {
      for (const { operation: add, value, removes } of findBlockedAdds(run)) {
        const remove = removes.find(
          ({ operation, arrival }) => operation.node === add.node && arrival.id < add.sent.event.id,
        )
        // After a valid removal on any node, the element is supposed to be missing.
        if (!remove || removes.some(({ wasPresent }) => wasPresent)) continue
        const removeTime = format.time(remove.arrival.at)
        const ackTime = format.time(add.sent.reply?.event.at ?? add.invokedAt)
        const text =
          `At ${removeTime}, ${add.node} received a remove for ${format.value(value)}, which it didn't have. ` +
          `It acknowledged an add at ${ackTime}, but the element didn't appear.`
        yield cite([remove.operation, add], text)
      }
    },
    // Losing an element that no client tried to remove is a different bug.
    isRefutedBy: (run) => findBlockedAdds(run).some(({ removes }) => removes.length === 0),
  },
  {
    slug: 'add-clears-tombstone',
    title: 'Add restores removed elements',
    cause:
      'The "add" handler may delete or ignore the local tombstone. ' +
      'If other replicas keep theirs, their gossip removes the element again.',
    fix: 'Check that "add" neither deletes nor ignores a tombstone. Tombstones are permanent; re-adding needs a different CRDT.',
    *evidence(run) {
      for (const { node, value, removal, reappearance } of findPromptResurrections(run)) {
        if (removal.kind !== 'forget' || run.triggerOf(reappearance).body?.type !== 'add') continue
        const text =
          `${node} removed ${format.value(value)} at ${format.time(removal.at)}, ` +
          `and an "add" restored it at ${format.time(reappearance.at)}. ` +
          'A "merge" never restored an element.'
        yield cite([removal, reappearance], text)
      }
    },
    isRefutedBy: (run) =>
      findResurrections(run).some(({ reappearance }) => run.triggerOf(reappearance).body?.type !== 'add'),
  },
  {
    slug: 'drops-early-tombstones',
    title: 'Early tombstones have no effect',
    cause:
      'The "merge" handler may discard tombstones for elements that the node hasn\'t seen yet. ' +
      'If a removal arrives before the matching addition, the element appears anyway.',
    fix: "Check that a merge keeps every tombstone in remove_set, even if its element hasn't arrived yet.",
    *evidence(run) {
      // Ignoring all merged tombstones is a different mistake.
      if (!run.events('forget').some((event) => run.triggerOf(event).body?.type === 'merge')) return
      for (const { node, value, removal, reappearance } of findPromptResurrections(run)) {
        const text =
          `${node} acknowledged a tombstone for ${format.value(value)} at ${format.time(removal.at)}, ` +
          'before it had the element. ' +
          `The element still appeared at ${format.time(reappearance.at)}. ` +
          'Tombstones for known elements worked.'
        yield cite([removal, reappearance], text)
      }
    },
    /** Ruled out if an element that a node did have came back, or survived its tombstone. */
    isRefutedBy: (run) =>
      hasRestoredElement(run) ||
      findMergedTombstones(run).some(({ node, value, event }) =>
        run.replicas
          .spansOf(node, value)
          .some(({ startEvent, endEvent }) => startEvent.id < event.id && !endEvent),
      ),
  },
  {
    slug: 'tombstones-not-replicated',
    title: "Removals don't spread",
    cause: 'The node may leave tombstones out of its gossip, or the receiver may not apply them.',
    fix: 'Check both ends: gossip must include the tombstones, and the receiver must add them to its own.',
    *evidence(run) {
      if (!run.events('learn').some((event) => run.triggerOf(event).kind === 'node')) return
      for (const removal of run.events('forget')) {
        const { node, value, at } = removal
        const missing = run.replicas.nodesMissing(value)
        const holders = run.nodes.filter((other) => !missing.includes(other))
        const text =
          `${node} removed ${format.value(value)} at ${format.time(at)}, ` +
          `but ${format.list(holders)} still had it at the end. ` +
          'Adds spread, but gossip never removed an element.'
        if (holders.length > 0) yield cite([removal], text)
      }
      for (const { node, value, removal, reappearance } of findResurrections(run)) {
        const text =
          `${node} acknowledged a tombstone for ${format.value(value)}, but the element still appeared. ` +
          'Gossip never removed an element.'
        yield cite([removal, reappearance], text)
      }
    },
    isRefutedBy: (run) =>
      hasRestoredElement(run) || run.events('forget').some((event) => run.triggerOf(event).kind !== 'client'),
  },
  neverForwards,
  { ...noTimer, reasons: ['value-missing', 'value-late', 'removal-not-propagated'] },
]

const hasRestoredElement = (run: Run) =>
  findResurrections(run).some(({ removal }) => removal.kind === 'forget')

/** Acknowledged adds that had no effect, with their element's removes. Skips elements with a merged tombstone. */
function findBlockedAdds(run: Run) {
  const mergedTombstones = new Set(findMergedTombstones(run).map(({ value }) => value))
  const removes = findRemoves(run)
  return findAckedWrites(run, workload, { removed: true })
    .filter(({ operation, isVisible }) => operation.request.type === 'add' && !isVisible)
    .filter(({ value }) => !mergedTombstones.has(value))
    .map((add) => ({ ...add, removes: removes.filter(({ value }) => value === add.value) }))
}
