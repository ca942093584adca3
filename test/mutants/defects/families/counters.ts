import type { Defect } from '../defect.ts'
import { deduplicateBy } from '../mechanisms.ts'
import { except, hasPeers, only } from '../scopes.ts'

export const counters: Defect[] = [
  {
    name: 'message-id-wraps-at-256',
    summary: 'Deduplicates the messages on each link by an 8-bit sequence number.',
    source: 'https://github.com/contiki-os/contiki/pull/1738',
    scopes: [hasPeers],
    createHooks: () => deduplicateBy(({ src, incarnation, count }) => `${src} ${incarnation} ${count % 256}`),
  },
  {
    name: 'version-wraps',
    summary: 'Keeps a version in 8 bits, or an incarnation in 4.',
    source: 'https://github.com/jonbo372/efflux/pull/1',
    scopes: [only('3.3 4.4 4.5 5.1 5.2 5.3', "The solution doesn't number its updates.")],
    edits: {
      '3.3': [['byId.size}', 'byId.size % 256}']],
      '4.4': [['[src]: counter }', '[src]: counter % 256 }']],
      '4.5': [['?.ts ?? 0) + 1)', '?.ts ?? 0) + (writes % 256 === 0 ? -255 : 1))']],
      '5.1': [['entry.incarnation + 1', '(entry.incarnation + 1) % 16']],
      '5.2': [['++version]', '++version % 256]']],
      '5.3': [['(seen[incarnation] ?? 0) + 1', '((seen[incarnation] ?? 0) + 1) % 256']],
    },
  },
  {
    name: 'logical-clock-wraps-at-16',
    summary: "While a key's timestamp is ahead of the clock, every 16th write takes the clock's time.",
    source: 'A write beats every entry that its node has seen for the key.',
    scopes: [only('4.3 4.4', 'No timestamp has to be ahead of the clock.')],
    edits: {
      '4.3': [
        ['const store =', 'const ticks = new Map(); const store ='],
        [
          'const ts =\n      current === undefined',
          'ticks.set(key, current?.ts >= now ? (ticks.get(key) ?? 0) + 1 : 0); const ts = ticks.get(key) % 16 === 0',
        ],
      ],
      '4.4': [
        ['const store =', 'const ticks = new Map(); const store ='],
        [
          'return Math.max(node.now(),',
          'ticks.set(key, store.get(key)?.[0].timestamp >= node.now() ? (ticks.get(key) ?? 0) + 1 : 0); return ticks.get(key) % 16 === 0 ? node.now() : Math.max(node.now(),',
        ],
      ],
    },
  },
  {
    name: 'totals-are-32-bit',
    summary: "Reads a peer's total as an unsigned 32-bit integer.",
    source: 'The value may be too large for 32 bits.',
    scopes: [
      except(
        '5.4',
        'Seats move only after a node has sold its share, which would take billions of requests.',
      ),
      only('5.5', 'Nodes exchange no totals.'),
    ],
    edits: { '5.5': [['?? 0, count)', '?? 0, count >>> 0)']] },
  },
]
