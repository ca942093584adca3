import type { Reply } from 'gossip-workbench'
import type { Defect } from '../defect.ts'
import { admitNewItems, admitRepairedItems } from '../mechanisms.ts'
import type { Item } from '../payloads.ts'
import { only, repairsData, replicatesData } from '../scopes.ts'

const foldCase = (item: Item) => (typeof item === 'string' ? item.toLowerCase() : item)
const takePrefix = (item: Item) => (typeof item === 'string' ? item.slice(0, 32) : item)

export const collisions: Defect[] = [
  {
    name: 'id-ignores-case',
    summary: 'Treats items that differ only in case as duplicates.',
    source: 'A value is any JSON number or string, and a key is any string.',
    scopes: replicatesData,
    createHooks: () => admitNewItems((item, ids) => (ids.has(foldCase(item)) ? undefined : item), foldCase),
  },
  {
    name: 'repair-id-is-a-prefix',
    summary: 'Repair identifies an item by its first 32 characters.',
    source: 'A value is any JSON number or string, and a key is any string.',
    scopes: repairsData,
    createHooks: () =>
      admitRepairedItems((item, ids) => (ids.has(takePrefix(item)) ? undefined : item), takePrefix),
  },
  {
    name: 'seen-is-a-plain-object',
    summary: 'Looks up items in a plain object, so "constructor" and "__proto__" seem to be duplicates.',
    source: '"__proto__" is a valid value.',
    scopes: replicatesData,
    createHooks: () => admitNewItems((item) => (item in Object.prototype ? undefined : item)),
  },
  {
    name: 'request-id-omits-client',
    summary: "Caches replies by msg_id alone, so it mistakes another client's request for a retry.",
    source: 'Each client numbers its own requests.',
    scopes: [],
    createHooks() {
      const replies = new Map<string, Reply | Promise<Reply>>()
      return {
        request(body, handle) {
          // The workbench's own reads have negative IDs, and would fill the cache.
          if (!(Number(body.msg_id) >= 0)) return handle(body)
          const id = `${body.type} ${body.msg_id}`
          if (!replies.has(id)) replies.set(id, handle(body))
          return replies.get(id)
        },
      }
    },
  },
  {
    name: 'blocklist-matches-substrings',
    summary: 'Searches the blocklist as one string, so blocking n10 also blocks n1.',
    source: 'Each side of a partition converges within 3 s.',
    scopes: [only('3.4', 'There is no blocklist.')],
    createHooks: (node) => ({
      request(body, handle) {
        if (body.type !== 'partition') return handle(body)
        return handle({ ...body, blocked: node.peers.filter((peer) => String(body.blocked).includes(peer)) })
      },
    }),
  },
]
