import { cite, format, type Mistake, type Run } from '#checks'
import { Forest, treeMessageType } from '#gossip'
import { evictsPeers, noTimer } from '#mistakes'
import { containsValue } from '#trace'
import { findPeerArrivals } from './checks.ts'

/** A value younger than this may still be spreading through the tree. */
const freshMs = 200

/** A value that hasn't been gossiped for this long is considered abandoned. */
const abandonedAfterMs = 5000

const findGossip = (run: Run) => run.forwards().filter(({ event }) => event.body.type !== treeMessageType)

export const mistakes: Mistake[] = [
  { ...noTimer, reasons: ['value-missing', 'not-converged-after-write'] },
  evictsPeers,
  {
    slug: 'stops-gossiping-old-values',
    title: 'Old values are no longer gossiped',
    cause:
      'The node stops gossiping a value, perhaps because it is old, has been sent, or no longer fits in a batch. ' +
      'If a fault made a peer miss that value, the peer never receives it.',
    fix: 'Check that no age, send count or batch size keeps a value out of gossip while a peer may still lack it.',
    *evidence(run, finding) {
      const value = finding?.value
      const gossip = findGossip(run).filter(({ event }) => run.replicas.countValuesIn(event.body) > 0)
      // In a pull protocol, a value may go unsent simply because no node requested it.
      if (value === undefined || gossip.some((sent) => run.triggerOf(sent).kind !== 'timer')) return
      const copies = gossip.map(({ event }) => event).filter(({ body }) => containsValue(body, value))
      const last = copies.at(-1)
      if (last === undefined || last.at > run.endsAt - abandonedAfterMs) return
      const senders = new Set(copies.map(({ src }) => src))
      const missing = run.replicas.nodesMissing(value)
      // Later gossip over a working link rules out a dead timer or an evicted peer.
      for (const { event, deliveries } of gossip.filter(({ event }) => event.at > last.at)) {
        if (deliveries.length === 0 || !senders.has(event.src) || !missing.includes(event.dest)) continue
        const text =
          `The last gossip with ${format.value(value)} was sent at ${format.time(last.at)}. ` +
          `${event.src} had it, but sent only other values to ${event.dest} at ${format.time(event.at)}.`
        yield cite([last], text)
      }
    },
  },
  {
    slug: 'gossips-along-tree',
    title: 'Gossip uses only tree links',
    cause:
      'The node gossips only with its tree neighbors. When one of them crashes, neither the tree nor gossip can reach the nodes behind it.',
    fix: 'Check that gossip targets are picked from all the other nodes.',
    *evidence(run, finding) {
      const down = run.nodes.filter((node) => !run.liveNodes.includes(node))
      const hasTree = run.messages({ type: treeMessageType }).length > 0
      if (finding?.value === undefined || down.length === 0 || !hasTree || hasCycle(run)) return
      for (const [node, learn] of run.replicas.learned(finding.value)) {
        const gossip = findGossip(run).filter(({ event }) => event.src === node)
        // Gossip that stopped, or had only a few rounds, says nothing about how the node picks its targets.
        if (gossip.length < 20 || (gossip.at(-1)?.event.at ?? 0) < run.endsAt - 2000) continue
        const targets = [...new Set(gossip.map(({ event }) => event.dest))]
        const text =
          `${node} had the value, but its gossip went only to ${format.list(targets)}. ` +
          `All traffic stayed on one tree, even after ${format.list(down)} crashed.`
        if (targets.length < run.nodes.length - 1) yield cite([learn], text)
      }
    },
    isRefutedBy: hasCycle,
  },
  {
    slug: 'gossips-fresh-values',
    title: 'Gossip races the tree',
    cause:
      'The node gossips new values too soon, so some peers get them by gossip before the tree delivers them.',
    fix:
      'Check that a tree message is forwarded even if gossip brought its value, ' +
      'and that gossip leaves a value out for its first 500 ms.',
    reasons: ['low-tree-share', 'slower-than-tree', 'not-forwarded'],
    *evidence(run, finding) {
      const arrivals = findPeerArrivals(run)
      const byGossip = arrivals.filter(({ via }) => via === 'gossip')
      // If the tree delivers less than half of the values, the problem is the tree itself.
      if (byGossip.length * 2 > arrivals.length) return
      for (const { node, value, delivery } of byGossip) {
        if (finding?.value !== undefined && value !== finding.value) continue
        const sent = run.messageOf(delivery)
        const age = (sent?.event.at ?? 0) - (run.replicas.learned(value).get(delivery.src)?.at ?? 0)
        const treeCopies = run.messages({ type: treeMessageType, carrying: value }).map(({ event }) => event)
        const overtaken = treeCopies.find(({ dest }) => dest === node)
        if (age >= freshMs || overtaken === undefined) continue
        const hasForwarded = treeCopies.some(({ src }) => src === node)
        const effect = hasForwarded ? '' : ` ${node} then never forwarded it along the tree.`
        const text =
          `${delivery.src} gossiped the value only ${format.time(age)} after storing it. ` +
          `It reached ${node} ahead of ${overtaken.src}'s tree message.${effect}`
        yield cite([sent], text)
      }
    },
  },
]

/** The links in use form a cycle. */
function hasCycle(run: Run): boolean {
  const forest = new Forest()
  return run.forwards().some(({ event }) => forest.add(event.src, event.dest) !== undefined)
}
