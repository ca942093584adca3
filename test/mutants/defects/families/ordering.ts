import type { Defect } from '../defect.ts'
import { numberMessages } from '../mechanisms.ts'
import { except, hasPeers, isStore, only } from '../scopes.ts'

export const ordering: Defect[] = [
  {
    name: 'drops-overtaken-messages',
    summary: 'Drops a message as stale if a later one from the same peer arrived first.',
    source: 'https://github.com/ipfs/kubo/issues/11304',
    scopes: [
      hasPeers,
      except('1.1 1.2 1.5 2.5 3.2 3.3', 'Every hop takes the same time, so a link keeps its order.'),
      except('2.4', 'Only another exchange between the same nodes can overtake one, and it repairs both.'),
      except('5.2', 'Tables are 1 s apart, and arrive within 50 ms.'),
      except(
        '1.3 2.3 3.4 4.1 4.2 4.3 4.4 4.5 5.3 5.5 5.6',
        'The next round repeats what the message carried.',
      ),
    ],
    createHooks() {
      const highest = new Map<string, number>()
      return numberMessages(({ src, incarnation, count }) => {
        const sender = `${src} ${incarnation}`
        if (count <= (highest.get(sender) ?? 0)) return false
        highest.set(sender, count)
        return true
      })
    },
  },
  {
    name: 'late-count-overwrites',
    summary: "Takes a peer's count as it arrives, even if it's older than the stored one.",
    source: 'Messages can be reordered, or relay old state.',
    scopes: [only('5.1 5.2 5.3 5.4 5.5', 'The solution merges no peer counts by their maximum.')],
    edits: {
      '5.1': [['entry.incarnation > current.incarnation', 'true']],
      '5.2': [['entry[1] > known.entry[1]', 'entry[1] !== known.entry[1]']],
      '5.3': [['Math.max(seen[id] ?? 0, counter)', 'id === incarnation ? seen[id] : counter']],
      '5.4': [['Math.max(received.get(peer) ?? 0, totalGranted)', 'totalGranted']],
      '5.5': [['Math.max(mine[id] ?? 0, count)', 'count']],
    },
  },
  {
    name: 'node-ids-compare-as-numbers',
    summary: 'Breaks a tie in favor of n10 over n9.',
    source: 'The higher node ID wins, compared as strings.',
    scopes: [
      isStore,
      except('4.5', 'Either of two concurrent writes may win.'),
      except('5.6', 'There are at most five nodes.'),
    ],
    edits: {
      '4.3': [['entry.node > current.node', 'entry.node.slice(1) - current.node.slice(1) > 0']],
      '4.4': [['a.node >= b.node', 'a.node.slice(1) - b.node.slice(1) >= 0']],
    },
  },
]
