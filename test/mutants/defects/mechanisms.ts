// The parts that several defects share. Their extra message fields are strings that no check can mistake for a value.
import type { Body } from 'gossip-workbench'
import {
  editItems,
  editStoredValues,
  type Item,
  isRecord,
  isWrite,
  listItems,
  mapRecord,
} from './payloads.ts'
import type { Hooks } from './wrap.ts'

/** Passes each string and number in the clients' data through `decode` when it comes from a peer, or is echoed. */
export function decodeWith(decode: (item: Item) => Item): Hooks {
  function decodeJson(value: unknown): unknown {
    if (typeof value === 'string' || typeof value === 'number') return decode(value)
    if (Array.isArray(value)) return value.map(decodeJson)
    return isRecord(value) ? mapRecord(value, decodeJson) : value
  }
  return {
    request: (body, handle) => handle('echo' in body ? { ...body, echo: decodeJson(body.echo) } : body),
    receive: (body) => editItems(editStoredValues(body, decodeJson), decode),
  }
}

/** Decides what becomes of a peer's item that is new to this node. `ids` identifies the items that the node has. */
type Admit = (item: Item, ids: ReadonlySet<Item>, body: Body) => Item | undefined

type Identify = (item: Item) => Item

function trackItems(identify: Identify = (item) => item) {
  const learnedAt = new Map<Item, number>()
  const ids = new Set<Item>()
  function learn(item: Item | undefined) {
    if (item === undefined || learnedAt.has(item)) return item
    learnedAt.set(item, performance.now())
    ids.add(identify(item))
    return item
  }
  const request: NonNullable<Hooks['request']> = (body, handle) => {
    if (isWrite(body)) listItems(body).forEach(learn)
    return handle(body)
  }
  return { learnedAt, ids, learn, request }
}

export function admitNewItems(admit: Admit, identify?: Identify): Hooks {
  const { learnedAt, ids, learn, request } = trackItems(identify)
  return {
    request,
    receive: (body) =>
      editItems(body, (item) => (learnedAt.has(item) ? item : learn(admit(item, ids, body)))),
  }
}

const repairTypes = ['direct', 'catch_up_ok', 'repair']
const repairAgeMs = 2000

/**
 * Like `admitNewItems`, but only on the repair path. Most solutions spread and repair with the same messages, so an item
 * also counts as repaired if its sender has had it for 2 s. That rarely happens without a fault.
 */
export function admitRepairedItems(admit: Admit, identify?: Identify): Hooks {
  const { learnedAt, ids, learn, request } = trackItems(identify)
  return {
    request,
    send(body) {
      const now = performance.now()
      const marks = listItems(body).map((item) =>
        now - (learnedAt.get(item) ?? now) >= repairAgeMs ? 'r' : '-',
      )
      return marks.includes('r') ? { ...body, repairs: `${marks.join('')}#` } : body
    },
    receive(body) {
      const marks = String(body.repairs ?? '')
      const isRepairMessage = repairTypes.includes(body.type)
      let index = 0
      return editItems(body, (item) => {
        const isRepair = marks[index++] === 'r' || isRepairMessage
        return learn(isRepair && !learnedAt.has(item) ? admit(item, ids, body) : item)
      })
    },
  }
}

/** `count` numbers the messages on one link, and starts over when the sender gets a new `incarnation`. */
type Sequence = { src: string; incarnation: string; count: number }

export function numberMessages(accept: (sequence: Sequence) => boolean): Hooks {
  const startedAt = Date.now().toString(36)
  const counts = new Map<string, number>()
  return {
    send(body, dest) {
      const count = (counts.get(dest) ?? 0) + 1
      counts.set(dest, count)
      return { ...body, sequence: `${startedAt}#${count}` }
    },
    receive(body, src) {
      const [incarnation = '', count] = String(body.sequence).split('#')
      return accept({ src, incarnation, count: Number(count) }) ? body : undefined
    },
  }
}

/** Drops a message if an earlier one had the same ID. */
export function deduplicateBy(identify: (sequence: Sequence) => string): Hooks {
  const seen = new Set<string>()
  return numberMessages((sequence) => {
    const id = identify(sequence)
    if (seen.has(id)) return false
    seen.add(id)
    return true
  })
}
