import type { Defect } from '../defect.ts'
import { deduplicateBy } from '../mechanisms.ts'
import { editItems, type Item, listItems } from '../payloads.ts'
import { except, hasData, hasRestarts, only } from '../scopes.ts'

export const restarts: Defect[] = [
  {
    name: 'message-id-restarts-from-1',
    summary: 'A restarted node reuses its sequence numbers, so its peers drop its messages as duplicates.',
    source: 'https://github.com/edwardcapriolo/gossip/issues/15',
    scopes: [hasRestarts],
    createHooks: () => deduplicateBy(({ src, count }) => `${src} ${count}`),
  },
  {
    name: 'remembers-what-peers-had',
    summary: 'Never sends a peer an item that it has seen from that peer, even after the peer restarts.',
    source: 'Restarted nodes catch up within 5 s.',
    scopes: [hasRestarts, hasData, except('3.2', 'Only a star asks a restarted node for old values.')],
    createHooks() {
      const peerItems = new Map<string, Set<Item>>()
      return {
        send: (body, dest) =>
          editItems(body, (item) => (peerItems.get(dest)?.has(item) ? undefined : item)) ?? body,
        receive(body, src) {
          const items = peerItems.get(src) ?? new Set()
          for (const item of listItems(body)) items.add(item)
          peerItems.set(src, items)
          return body
        },
      }
    },
  },
  {
    name: 'generation-in-minutes',
    summary: 'Rounds its generation down to the minute, so a quick restart reuses it.',
    source: "A node's generation rises when it restarts.",
    scopes: [only('5.2', 'Nodes have no generations.')],
    edits: { '5.2': [['generation = node.now()', 'generation = Math.floor(node.now() / 60_000)']] },
  },
]
