import { cite, format, type Mistake, memoizePerRun, type Run, type Violation } from '#checks'
import { type ElementVerdict, getHappensBefore, judgeElements } from '#sets'
import { orSet } from './checks.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'timestamps-instead-of-tags',
    title: 'The last writer wins a conflict',
    cause:
      'The node may rely on timestamps to order adds and removes. With clock skew, a later update can have a lower timestamp and be lost.',
    fix:
      'Check that a remove hides exactly the tags that its node had seen. ' +
      'Timestamps and arrival order must not decide a conflict.',
    *evidence(run, finding) {
      const element = findFailingElement(run, finding)
      const winner = element && findLastWriter(run, element)
      if (!element?.outcome || !winner || (winner.kind === 'add') === (element.outcome === 'present')) return
      const loser = element.updates.findLast(({ kind }) => kind !== winner.kind)
      if (!loser) return
      const losingUpdate = `${loser.node}'s "${loser.kind}" at ${format.time(loser.arrival.at)}`
      const winningUpdate = `${winner.node}'s "${winner.kind}" at ${format.time(winner.arrival.at)}`
      const text =
        `For ${format.value(element.value)}, ${losingUpdate} lost to ${winningUpdate}. ` +
        'For every element, the update with the latest local clock time won.'
      yield cite([loser.operation, winner.operation], text)
    },
    isRefutedBy: (run) =>
      getElements(run).some((element) => {
        const winner = findLastWriter(run, element)
        const missing = run.replicas.nodesMissing(element.value)
        return winner && missing.length !== (winner.kind === 'add' ? 0 : run.nodes.length)
      }),
  },
  {
    slug: 'merges-vectors-first',
    title: 'Merge loses adds',
    cause:
      'The merge may mistake each new tag for one that it has already seen and removed. ' +
      'This happens if it merges version vectors before it compares elements.',
    fix:
      "Check that the merge keeps a tag that the other side hasn't seen. " +
      'If you use version vectors, merge them after the elements.',
    *evidence(run, finding) {
      const drop = findWrongDrop(run, finding)
      if (!drop) return
      const label = format.value(drop.element.value)
      const text =
        `${drop.node} dropped ${label} at ${format.time(drop.event.at)} after gossip from ${drop.sender}. ` +
        'No element from gossip ever appeared in a read.'
      yield cite([drop.event], text)
    },
    isRefutedBy: (run) => run.events('learn').some((event) => run.triggerOf(event).kind === 'node'),
  },
  {
    slug: 'reused-tags',
    title: "A node can't re-add an element that it added before",
    cause:
      'Re-adding an element may reuse a tag that was already removed. This happens if a tag consists of just the node ID and the element.',
    fix: 'Check that every add gets a new tag, such as the node ID and a counter that increases with each add.',
    *evidence(run, finding) {
      const { add, loss, isRepeat } = findFailedReAdd(run, finding) ?? {}
      if (!add || !loss || !isRepeat) return
      const text =
        `${add.node} re-added ${format.value(loss.value)} at ${format.time(add.arrival.at)} with no effect. ` +
        'Re-adds failed only on nodes that had added the element before.'
      yield cite([loss, add.operation], text)
    },
    isRefutedBy: (run) => findReAdds(run).some(({ isVisible, isRepeat }) => isVisible === isRepeat),
  },
  {
    slug: 'tombstones-without-tags',
    title: "Removed elements can't be re-added",
    cause:
      'A tombstone may hide the whole element, as in task 4.2, or every add may get the same tag. ' +
      'A removed element then stays hidden when a client re-adds it.',
    fix: 'Check that each add gets a unique tag, and that a remove hides only the tags that it saw, not the element itself.',
    *evidence(run, finding) {
      const { add, loss } = findFailedReAdd(run, finding) ?? {}
      if (!add || !loss) return
      const text =
        `${add.node} removed ${format.value(loss.value)} at ${format.time(loss.at)}. ` +
        `It acknowledged a new add at ${format.time(add.arrival.at)}, but the element didn't appear. ` +
        'No re-add ever took effect.'
      yield cite([loss, add.operation], text)
    },
    isRefutedBy: (run) => findReAdds(run).some(({ isVisible }) => isVisible),
  },
  {
    slug: 'removes-concurrent-adds',
    title: 'Remove deletes concurrent adds',
    cause:
      'A removal may apply to the whole element instead of to specific tags, or adds on different nodes may get the same tag.',
    fix: 'Check that tags are unique, that a remove affects only the tags that its node had seen, and that any other tag keeps the element in the set.',
    *evidence(run, finding) {
      const drop = findWrongDrop(run, finding)
      if (!drop) return
      const { element, node, event, sender } = drop
      for (const { add, remove } of findConflicts(run, element)) {
        if (![add, remove].every(({ arrival }) => getHappensBefore(run)(arrival, node, event.id))) continue
        const text =
          `${add.node} added ${format.value(element.value)} at ${format.time(add.arrival.at)}, ` +
          `and ${node} dropped it at ${format.time(event.at)}, after gossip from ${sender}. ` +
          `${remove.node}'s remove couldn't have observed that add.`
        yield cite([add.operation, remove.operation, event], text)
      }
    },
    // If any add survives a concurrent remove, then removes do distinguish between adds.
    isRefutedBy: (run) =>
      getElements(run).some((element) =>
        findConflicts(run, element).some(({ add, remove }) => {
          // Gossip that carries both a remove and a later add leaves no trace of the remove.
          if (element.updates.findLast(({ node }) => node === remove.node) !== remove) return false
          const last = element.changes.findLast(({ node }) => node === add.node)
          return last?.kind === 'learn' && last.id < (add.ack?.id ?? 0)
        }),
      ),
  },
]

const getElements = memoizePerRun((run) => judgeElements(run, orSet))

/** A detector may explain only this element's first deviation from the model. Later ones may be its consequences. */
const findFailingElement = (run: Run, finding?: Violation) =>
  getElements(run).find(({ value }) => value === finding?.value)

/** The first deviation, if gossip made a node drop an element that it should have kept. */
function findWrongDrop(run: Run, finding?: Violation) {
  const element = findFailingElement(run, finding)
  const event = element?.deviations[0]?.event
  if (!element || event?.kind !== 'forget') return undefined
  const { kind, from: sender } = run.triggerOf(event)
  return kind === 'node' ? { element, event, node: event.node, sender } : undefined
}

/** The first deviation, if it's a re-add that had no effect. */
function findFailedReAdd(run: Run, finding?: Violation) {
  const update = findFailingElement(run, finding)?.deviations[0]?.update
  return findReAdds(run).find(({ add }) => add === update)
}

/** Adds on a node that had lost the element. `isRepeat` means that the same node had added it before. */
function findReAdds(run: Run) {
  return getElements(run).flatMap(({ value, updates, changes }) => {
    const adds = updates.filter(({ kind }) => kind === 'add')
    return adds.flatMap((add) => {
      const loss = changes.findLast(({ node, id }) => node === add.node && id < add.arrival.id)
      if (!add.ack || loss?.kind !== 'forget') return []
      const isRepeat = adds.find(({ node }) => node === add.node) !== add
      return { add, loss, isRepeat, isVisible: run.replicas.has(add.node, value, add.ack) }
    })
  })
}

/** The update with the latest local clock time. Undefined if an add and a remove tie. */
function findLastWriter(run: Run, { updates }: ElementVerdict) {
  const timestamps = updates.map(({ node, arrival }) => arrival.at + (run.plan.skew?.[node] ?? 0))
  const latest = Math.max(...timestamps)
  const [winner, ...ties] = updates.filter((_, index) => timestamps[index] === latest)
  return ties.every(({ kind }) => kind === winner?.kind) ? winner : undefined
}

/** Pairs of an add and a remove in which neither could have observed the other. */
function findConflicts(run: Run, { updates }: ElementVerdict) {
  const canReach = getHappensBefore(run)
  return updates
    .flatMap((add) => updates.map((remove) => ({ add, remove })))
    .filter(({ add, remove }) => add.kind === 'add' && remove.kind === 'remove')
    .filter(({ add, remove }) => !canReach(add.arrival, remove.node, remove.arrival.id))
    .filter(({ add, remove }) => !canReach(remove.arrival, add.node, add.arrival.id))
}
