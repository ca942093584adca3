import { cite, format, groupBy, type Mistake } from '#checks'
import { missingReply, neverForwards, noDedup } from '#mistakes'
import type { Value } from '#trace'

export const mistakes: Mistake[] = [
  {
    slug: 'ack-loop',
    title: 'Two nodes keep answering each other',
    cause: 'Each node answers a message with another of the same type. It may be acknowledging acks.',
    fix:
      'Check that the exchange ends. ' +
      'If the message is an ack, send it as a reply to the request, and never answer an ack that you receive.',
    /** Looks for a ping-pong of same-type messages, while other types spread the values. */
    *evidence(run) {
      const triggers = run.events('learn').map((event) => run.triggerOf(event))
      const spreadingTypes = new Set(triggers.flatMap(({ kind, body }) => (kind === 'node' ? body.type : [])))
      if (spreadingTypes.size === 0) return
      const bounces = run.messages().flatMap(({ event }) => {
        const { from, body } = run.triggerOf(event)
        return from === event.dest && body?.type === event.body.type && !spreadingTypes.has(body.type)
          ? event
          : []
      })
      const loops = groupBy(bounces, ({ src, dest, body }) => `${[src, dest].sort()} ${body.type}`)
      for (const [, , third] of loops.values()) {
        if (third === undefined) continue
        const time = format.time(third.at)
        const text =
          `By ${time}, ${third.src} and ${third.dest} had answered "${third.body.type}" ` +
          'with a message of the same type at least 3 times.'
        yield cite([third], text)
      }
    },
  },
  {
    slug: 'evicts-seen-values',
    title: 'An old value is flooded again',
    cause:
      'When a late copy of a value arrives, the node floods it as if it were new. ' +
      'Look for seen values that are forgotten, either after a timeout or to make room for newer ones.',
    fix: 'Check that the set of seen values is keyed by the value alone, and that nothing is ever evicted from it.',
    // Applies only to a flood that ends. Without any deduplication, it wouldn't, and an earlier check would fail.
    reasons: ['too-many-forwards'],
    *evidence(run, finding) {
      const value = finding?.value
      if (value === undefined) return
      const relays = run.forwards({ carrying: value })
      for (const [{ event: first }, ...rest] of groupBy(relays, ({ event }) => event.src).values()) {
        const repeat = rest.find(({ event }) => {
          // A resend in response to some other message, such as an ack, doesn't show that the node forgot the value.
          const { kind, body } = run.triggerOf(event)
          return event.at > first.at + 500 && kind === 'node' && run.replicas.isCarriedBy(body, value)
        })
        if (repeat === undefined) continue
        const firstTime = format.time(first.at)
        const repeatTime = format.time(repeat.event.at)
        const text =
          `${first.src} forwarded ${format.value(value)} at ${firstTime}, ` +
          `and again at ${repeatTime} in response to a peer.`
        yield cite([first, repeat], text)
      }
    },
  },
  noDedup,
  neverForwards,
  {
    slug: 'ignores-topology',
    title: 'Values are sent to every node',
    cause: 'The node sends to every node in the cluster instead of only its neighbors.',
    fix: 'Check that the node saves only its own entry from the "topology" request, and sends only to the nodes in that entry.',
    *evidence(run) {
      // Skip small clusters, where a miscalculated neighbor list could include every node by coincidence.
      if (run.nodes.length < 10) return
      for (const { request, node, client, invokedAt } of run.requests('broadcast')) {
        const others = run.nodes.filter((other) => other !== node)
        const neighbors = others.filter((other) => run.plan.topology?.[node]?.includes(other))
        const sends = run.forwards({ from: node, carrying: request.message as Value })
        const recipients = new Set(sends.map(({ event }) => event.dest))
        if (neighbors.length * 2 > others.length || !others.every((other) => recipients.has(other))) continue
        const value = format.value(request.message)
        const time = format.time(invokedAt)
        const text =
          `${client} broadcast ${value} at ${time}, ` +
          `and ${node} sent it to all ${others.length} other nodes instead of just ${format.list(neighbors)}.`
        yield cite([sends.find(({ event }) => !neighbors.includes(event.dest))], text)
      }
    },
  },
  { ...missingReply, reasons: ['no-reply'] },
]
