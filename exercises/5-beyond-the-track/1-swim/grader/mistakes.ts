import { applyRule, cite, format, groupBy, type Mistake, pairwise, type Run, type Violation } from '#checks'
import type { MembershipEntry } from '#gossip'
import { containsValue, type Json } from '#trace'
import {
  entryAt,
  findBlockedPing,
  findRefutation,
  findSuspicions,
  getAllChanges,
  keepsLiveNodes,
} from './checks.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'no-indirect-ping',
    title: 'A peer is suspected without an indirect ping',
    cause:
      'One unanswered ping may only mean a broken link. The code that asks other peers may be missing, fail, or find no helpers.',
    fix: 'Check that a ping with no ack after 300 ms makes the node ask three other peers to ping that peer.',
    reasons: ['reachable-member-suspected'],
    /** From the blocked ping until a second after the suspicion, the node's timers sent only its periodic pings. */
    *evidence(run) {
      const [suspicion] = findSuspicions(run)
      const ping = suspicion && findBlockedPing(run, suspicion)?.event
      if (!ping || suspicion.at + 1000 > run.endsAt) return
      const { observer, member, at } = suspicion
      const sends = run
        .messages({ from: observer })
        .flatMap(({ event }) => (run.triggerOf(event).kind === 'timer' ? event : []))
        .filter((send) => ping.at <= send.at && send.at < at + 1000)
      const isPeriodic = pairwise(sends).every(([a, b]) => b.body.type === a.body.type && b.at - a.at > 900)
      const text =
        `The broken link dropped ${observer}'s "${ping.body.type}" to ${member} at ${format.time(ping.at)}. ` +
        `At ${format.time(at)}, ${observer} stopped listing it as alive. Its timers had sent only their periodic pings.`
      if (sends[0] === ping && isPeriodic) yield cite([ping, suspicion.event], text)
    },
  },
  {
    slug: 'no-suspicion-period',
    title: 'A peer is dropped without being a suspect first',
    cause:
      'The node drops a slow peer without giving it time to refute the suspicion, or omits suspects from its membership list.',
    fix: 'Check that an unresponsive peer is listed as "suspect", and is dropped only if it doesn\'t refute that within 10 s.',
    reasons: ['live-member-dropped'],
    isRefutedBy: (run) => getAllChanges(run).some(({ state }) => state === 'suspect'),
    *evidence(run, finding: Violation) {
      const { observer, member, at, event } = getFailingEntry(run, finding)
      const text = `${observer} dropped ${member} at ${format.time(at)}, while ${member} was only paused. No node ever listed a suspect.`
      for (const fault of run.plan.faults)
        if (fault.kind === 'pause' && fault.node === member && fault.from < at && at <= fault.to)
          yield cite([event], text)
    },
  },
  {
    slug: 'incarnation-not-raised',
    title: "A suspect doesn't raise its incarnation",
    cause:
      'The node may ignore the suspicion, or refute it without increasing its incarnation number. ' +
      '"Suspect" overrides "alive" at the same incarnation.',
    fix: 'Check that a node that is suspected or dropped at incarnation i gossips "alive" with incarnation i + 1.',
    reasons: ['live-member-dropped'],
    isRefutedBy: (run) => getAllChanges(run).some(({ incarnation }) => incarnation > 0),
    *evidence(run, finding: Violation) {
      const { observer, member, at, event } = getFailingEntry(run, finding)
      // If no node accepts a gossiped suspicion, the bug is in the merge.
      if (!findSuspicions(run).some((entry) => entry.state === 'suspect' && isGossiped(run, entry))) return
      for (const delivery of findUpdates(run, member, member, 'suspect')) {
        const text =
          `${delivery.src} told ${member} at ${format.time(delivery.at)} that it was suspected, ` +
          `but ${member} stayed at incarnation 0. ` +
          `${observer} dropped it at ${format.time(at)}.`
        if (delivery.at < at) yield cite([delivery, event], text)
      }
    },
  },
  {
    slug: 'dropped-is-final',
    title: "A dropped node can't rejoin",
    cause:
      'The node may ignore all updates about a dropped peer, even those that carry a higher incarnation number.',
    fix: 'Check that an update with a higher incarnation number overrides even a "dropped" entry.',
    reasons: ['restarted-member-missing'],
    // A program that drops live nodes may ignore every refutation, not only those of dropped nodes.
    isRefutedBy: (run) => relistsDroppedNode(run) || dropsLiveNode(run),
    *evidence(run, finding: Violation) {
      const drop = getFailingEntry(run, finding)
      const { observer, member } = drop
      const refutation = findRefutation(run, drop)
      if (refutation?.state !== 'alive') return
      for (const delivery of findUpdates(run, observer, member, refutation.incarnation)) {
        const text =
          `${observer} dropped ${member} at incarnation ${drop.incarnation}. ` +
          `It received incarnation ${refutation.incarnation} from ${member} at ${format.time(delivery.at)}, ` +
          'but never listed it again.'
        if (delivery.src === member && delivery.at > Math.max(refutation.at, drop.at))
          yield cite([drop.event, delivery], text)
      }
    },
  },
  {
    slug: 'drop-not-refuted',
    title: "A restarted node doesn't refute being dropped",
    cause:
      'The node restarts at incarnation 0, so its "dropped" status still takes precedence. ' +
      'The node never learns that it was dropped, ignores the update, ' +
      'or fails to raise its incarnation above the one in the update.',
    fix: 'Check that replies to its pings say that it was dropped, and that it then picks an incarnation above the one in that update.',
    reasons: ['restarted-member-missing'],
    isRefutedBy: dropsLiveNode,
    *evidence(run, finding: Violation) {
      const { observer, member, incarnation, event } = getFailingEntry(run, finding)
      const restart = run.events('start').findLast(({ node, at }) => node === member && at < finding.at)
      const own = entryAt(run, member, member, finding.at)
      // A drop after the restart may have undone a successful refutation.
      if (!restart || event.id > restart.id || own?.incarnation !== 0) return
      const text =
        `${observer} dropped ${member} at incarnation ${incarnation}. ` +
        `At ${format.time(finding.at)}, the restarted ${member} was still at incarnation 0.`
      yield cite([event, own.event], text)
    },
  },
]

/** The entry that a finding is about: the check's last step is at the observer, and the finding's value is the member. */
const getFailingEntry = (run: Run, { steps, value, at }: Violation) =>
  entryAt(
    run,
    String(steps.findLast(({ isContext }) => !isContext)?.node),
    String(value),
    at,
  ) as MembershipEntry

const isGossiped = (run: Run, { event }: MembershipEntry) => run.triggerOf(event).kind === 'node'

function dropsLiveNode(run: Run): boolean {
  return applyRule(keepsLiveNodes, run).kind === 'fails'
}

function relistsDroppedNode(run: Run): boolean {
  const histories = groupBy(getAllChanges(run), ({ observer, member }) => `${observer} ${member}`)
  return [...histories.values()]
    .flatMap(pairwise)
    .some(([old, next]) => old.state === 'dropped' && isGossiped(run, next))
}

/** The deliveries to `to` of messages that pair `member` with `value`. Programs choose the format, so this can miss some. */
function findUpdates(run: Run, to: string, member: string, value: string | number) {
  function hasPair(json: Json | undefined): boolean {
    if (typeof json !== 'object' || json === null) return false
    const items = Object.values(json)
    // A record or tuple has both as items. A map, or one of its entries, has the member as the key.
    const mapped = Array.isArray(json) && json[0] === member ? json[1] : Object(json)[member]
    return (
      (items.includes(member) && items.includes(value)) || containsValue(mapped, value) || items.some(hasPair)
    )
  }
  return run
    .messages({ to })
    .flatMap(({ event, deliveries }) => (hasPair(event.body as Json) ? deliveries : []))
}
