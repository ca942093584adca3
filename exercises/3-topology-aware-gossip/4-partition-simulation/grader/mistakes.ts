import { cite, format, type Mistake, type Run } from '#checks'
import { noTimer } from '#mistakes'
import type { SentMessage, Value } from '#trace'
import { findBlockedArrivals, findGroups, findLeakedValues, getBlocklist, getCommands } from './checks.ts'

/** Forwarding a new value to every node takes less time than this. */
const freshMs = 1000

export const mistakes: Mistake[] = [
  {
    slug: 'blocklist-not-replaced',
    title: 'A peer stays blocked although the new list omits it',
    cause: 'The node may extend its blocklist instead of replacing it, or ignore an empty list.',
    fix: 'Check that every "partition" request replaces the whole blocklist, even if the new list is empty.',
    reasons: ['cluster-not-converged', 'group-not-converged'],
    /** After a `partition` request unblocked a peer, the node still blocked it in both directions. */
    *evidence(run, finding) {
      if (finding?.value === undefined) return
      const commands = getCommands(run).filter(({ arrival }) => arrival.at < finding.at)
      for (const { node, blocked } of commands) {
        const latest = commands.findLast((command) => command.node === node)
        if (latest?.operation.request.type !== 'partition') continue
        const messagesSince = (from: string, to: string) =>
          run.messages({ from, to }).filter(({ event }) => event.id > latest.ackId && event.at < finding.at)
        for (const peer of blocked) {
          if (latest.blocked.includes(peer) || messagesSince(node, peer).length > 0) continue
          if (!messagesSince(peer, node).some((sent) => wasIgnored(run, sent))) continue
          const text =
            `${node} was sent the blocklist ${format.value(latest.blocked)} at ${format.time(latest.arrival.at)}, ` +
            `but it still ignored ${peer}, which was on an earlier list.`
          yield cite([findOrigin(run, finding.value)], text)
        }
      }
    },
  },
  {
    slug: 'blocks-outgoing-only',
    title: 'Messages from blocked peers are handled',
    cause:
      'At least one handler runs for messages from blocked peers. Those peers are unaware of the block, so they keep sending.',
    fix: 'Check that every incoming message is tested against the current blocklist. That takes one filter for all handlers, or a test in each.',
    reasons: ['accepted-blocked-message', 'replied-to-blocked-peer'],
    *evidence(run) {
      const leaks = findLeakedValues(run)
      for (const { sent, delivery } of findBlockedArrivals(run)) {
        const learn = leaks.find((leak) => leak.learn.cause === delivery.id)?.learn
        // A node that rejects a request with an error did check the blocklist.
        const effect = learn ?? (sent.reply?.event.body.type === 'error' ? undefined : sent.reply)
        if (sent.isReply || effect === undefined) continue
        const messageType = format.type(sent.event.body.type)
        const reaction = learn ? `stored ${format.value(learn.value)}` : 'replied to it'
        const text =
          `${delivery.dest} received ${messageType} from blocked peer ${delivery.src} ` +
          `at ${format.time(delivery.at)}, and ${reaction}.`
        yield cite([delivery, effect], text)
      }
    },
    /** A node that also sends requests to blocked peers probably has the wrong blocklist. */
    isRefutedBy: (run) =>
      run
        .forwards()
        .some(({ event: { src, dest, id } }) => getBlocklist(run, src, id).definitely.includes(dest)),
  },
  {
    slug: 'replies-bypass-blocklist',
    title: 'RPC replies bypass the blocklist',
    cause:
      'The node stores values from the replies of blocked peers. ' +
      "A peer can be blocked while its reply is in flight, so a check before the request isn't enough.",
    fix: 'Check the blocklist when a reply arrives, before you use what it contains.',
    reasons: ['accepted-blocked-message'],
    *evidence(run) {
      for (const { sent, delivery, learn } of findLeakedValues(run)) {
        const leaked = format.value(learn.value)
        const replyType = sent.event.body.type
        const text =
          `${delivery.dest} learned ${leaked} from blocked peer ${delivery.src}'s "${replyType}" reply ` +
          `at ${format.time(delivery.at)}. ` +
          'Only replies leaked values in this run.'
        yield cite([delivery, learn], text)
      }
    },
    isRefutedBy: (run) => findLeakedValues(run).some(({ sent }) => !sent.isReply),
  },
  {
    slug: 'no-merge-after-heal',
    title: "Old values aren't resent after the partition heals",
    cause:
      'The node forwards a value only while it is new. ' +
      'Perhaps its anti-entropy is missing, never runs or is far too slow, ' +
      "so the two sides don't compare state after the partition heals.",
    fix: 'Check that each node exchanges its state, or a digest of it, with every unblocked peer about every 500 ms.',
    reasons: ['cluster-not-converged', 'group-not-converged'],
    *evidence(run, finding) {
      if (finding?.value === undefined || run.messages().length === 0) return
      const learn = findOrigin(run, finding.value)
      const group = findGroups(run).find(({ from, to }) => from < finding.at && finding.at < to)
      // A value that was written while the nodes were connected was lost for some other reason.
      if (!learn || !group || learn.at >= group.from) return
      const text =
        `${learn.node} stored ${format.value(learn.value)} at ${format.time(learn.at)}, ` +
        `before the blocklists changed at ${format.time(group.from)}. ` +
        `Until the run ended at ${format.time(run.endsAt)}, nodes only forwarded new values, ` +
        "and didn't resend an old one or request state."
      yield cite([learn], text)
    },
    /** A request that carries an old value is a retry, and one that carries no value could be a digest. */
    isRefutedBy: (run) =>
      run.forwards().some(({ event: { body, at } }) => {
        const ages = [...run.replicas.valuesIn(body)].map((value) => at - (findOrigin(run, value)?.at ?? 0))
        return ages.length === 0 || Math.max(...ages) > freshMs
      }),
  },
  { ...noTimer, reasons: ['cluster-not-converged'] },
]

/** The first event in which any node stored the value. */
const findOrigin = (run: Run, value: Value) => [...run.replicas.learned(value).values()][0]

/** Whether the receiver's filter rejected the message, or the receiver never stored one of its values. */
function wasIgnored(run: Run, { event, drops }: SentMessage): boolean {
  const wasStored = (value: Value) => run.replicas.learned(value).has(event.dest)
  return (
    drops.some(({ reason }) => reason === 'filter') ||
    ![...run.replicas.valuesIn(event.body)].every(wasStored)
  )
}
