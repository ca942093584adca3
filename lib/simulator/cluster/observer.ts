import { type Body, isRecord, type Json, type Value } from '../protocol/message.ts'
import { areVectorsEqual, isVersionVector } from '../protocol/version-vector.ts'
import type { EntryVersions, ReplicaRecord, StoredVersion, UnreadableReason } from '../trace/event.ts'
import { type KeyObserverConfig, listReadRequests, type ObserverConfig, selectPart } from '../trace/plan.ts'
import { formatStoreEntry } from '../trace/writes.ts'
import type { ProgramInstance } from './program.ts'

/** A change in a node's state since the previous observation, or a failure to read that state. */
export type Observation =
  | ({ kind: 'learn' | 'restamp'; value: Value; record?: ReplicaRecord } & EntryVersions)
  | { kind: 'forget' | 'repeat'; value: Value; record?: ReplicaRecord }
  | { kind: 'unreadable'; reason: UnreadableReason; detail: string }

/** A Maelstrom error code. */
export const keyDoesNotExist = 20
/** The detail may quote the program's reply. */
const maxDetailLength = 500
/** No table has room for a longer version, and a program could fill the trace with them. */
const maxVersionLength = 120
/** A buggy merge can add a sibling in every round, so only this many vectors of one value are tracked. */
const maxEqualSiblings = 25

/** Tracks a node's replica state by querying it out of band after every event. */
export class StateObserver {
  #config: ObserverConfig
  /** Safe to reuse, because the program receives copies. */
  #requests: Body[] = []
  /** A preallocated template. Writing past the end of an array is slow when prototypes are frozen. */
  #emptyReplies: (Body | undefined)[] = []
  #lastReplies: (Body | undefined)[] = []
  #lastValues: unknown[] = []
  /** The node's values, each with the number of the last full comparison that found it. */
  readonly #known = new Map<unknown, { seenIn: number }>()
  #diffCount = 0
  #repeated = new Set<unknown>()
  readonly #records = new Map<Value, ReplicaRecord>()
  #versions = new Map<Value, StoredVersion[]>()
  #reported = new Set<string>()

  constructor(config: ObserverConfig) {
    this.#config = config
    this.configure(config)
  }

  /** A later config may only add keys. */
  configure(config: ObserverConfig): void {
    this.#config = config
    this.#requests = listReadRequests(config)
    this.#emptyReplies = Array.from(this.#requests, () => undefined)
  }

  observe(instance: ProgramInstance, getSideEffect: () => string | undefined): Observation[] {
    const config = this.#config
    const replies = this.#emptyReplies.slice()
    let invalidReply: string | undefined
    let unchanged = 0
    instance.query(this.#requests, (index, reply) => {
      if (typeof reply === 'string') invalidReply ??= reply
      else replies[index] = reply
      if (reply === this.#lastReplies[index]) unchanged++
    })
    instance.drainMicrotasks()
    const sideEffect = getSideEffect()
    if (sideEffect !== undefined) return this.#reportOnce('side-effect', sideEffect)
    if (invalidReply !== undefined)
      return this.#reportOnce('not-json', `returned an invalid reply: ${invalidReply}`)
    if (unchanged === this.#requests.length) return []
    this.#lastReplies = replies
    return 'keys' in config ? this.#readKeys(config, replies) : this.#read(replies[0])
  }

  #readKeys(config: KeyObserverConfig, replies: (Body | undefined)[]): Observation[] {
    const { reply: replyType, field, keys, each, part } = config
    const ids: string[] = []
    const versions = new Map<Value, StoredVersion[]>()
    for (const [index, key] of keys.entries()) {
      const reply = replies[index]
      if (reply?.type === 'error' && reply.code === keyDoesNotExist) continue
      if (reply?.type !== replyType) return this.#reportUnexpectedReply(reply)
      const stored = reply[field]
      if (stored === undefined)
        return this.#reportOnce('missing-field', `replied without the field "${field}"`)
      if (each === true && !Array.isArray(stored)) return this.#reportMissingArray()
      for (const item of each === true ? (stored as Json[]) : [stored]) {
        const value = selectPart(item, part)
        const id = formatStoreEntry(key, value)
        if (!this.#records.has(id)) this.#records.set(id, { key, value })
        ids.push(id)
        const version = selectVersion(reply, item, each)
        const known = versions.get(id) ?? []
        const isNew = isVersion(version) && known.length < maxEqualSiblings && !hasVersion(known, version)
        versions.set(id, isNew ? [...known, version] : known)
      }
    }
    return this.#addVersions(this.#diffRecords(ids), versions)
  }

  #addVersions(observations: Observation[], versions: Map<Value, StoredVersion[]>): Observation[] {
    for (const [value, current] of versions) {
      const last = this.#versions.get(value)
      if (last && (last.length !== current.length || !last.every((version) => hasVersion(current, version))))
        observations.push({ kind: 'restamp', value, record: this.#records.get(value) as ReplicaRecord })
    }
    this.#versions = versions
    for (const observation of observations) {
      if (observation.kind !== 'learn' && observation.kind !== 'restamp') continue
      const own = versions.get(observation.value) ?? []
      if (own.some((version) => JSON.stringify(version).length > maxVersionLength)) continue
      if (own.length > 1) observation.siblingVersions = own
      else if (own[0] !== undefined) observation.version = own[0]
    }
    return observations
  }

  #read(reply: Body | undefined): Observation[] {
    const { reply: replyType, field, columns } = this.#config
    if (reply?.type !== replyType) return this.#reportUnexpectedReply(reply)
    const values = reply[field]
    if (!Array.isArray(values)) return this.#reportMissingArray()
    if (columns !== undefined) return this.#readRecords(values, columns)
    if (!this.#startsWithLastValues(values)) return this.#diff(values)
    return values.length === this.#lastValues.length ? [] : this.#diffAppended(values)
  }

  #readRecords(records: Json[], columns: string[]): Observation[] {
    const { field } = this.#config
    const ids: string[] = []
    for (const record of records) {
      let id = ''
      for (const column of columns) {
        const cell = (record as { [column: string]: Json } | null)?.[column]
        if (!isValue(cell)) return this.#reportInvalidValue(`${field}[${ids.length}].${column}`)
        id += id === '' ? cell : ` ${cell}`
      }
      if (!this.#records.has(id))
        this.#records.set(
          id,
          Object.fromEntries(columns.map((column) => [column, (record as ReplicaRecord)[column] as Json])),
        )
      ids.push(id)
    }
    return this.#diffRecords(ids)
  }

  #diffRecords(ids: string[]): Observation[] {
    const observations = this.#diff(ids)
    for (const observation of observations)
      if (observation.kind !== 'unreadable')
        observation.record = this.#records.get(observation.value) as ReplicaRecord
    return observations
  }

  #startsWithLastValues(values: unknown[]): boolean {
    const last = this.#lastValues
    if (values.length < last.length) return false
    for (let index = 0; index < last.length; index++) if (values[index] !== last[index]) return false
    return true
  }

  /** Fast path for the common case, in which values were only appended. */
  #diffAppended(values: unknown[]): Observation[] {
    const added = new Set<Value>()
    for (let index = this.#lastValues.length; index < values.length; index++) {
      const value = values[index]
      if (!isValue(value) || this.#known.has(value) || added.has(value)) return this.#diff(values)
      added.add(value)
    }
    for (const value of added) {
      this.#known.set(value, { seenIn: this.#diffCount })
      this.#lastValues.push(value)
    }
    return Array.from(added, (value) => ({ kind: 'learn', value }))
  }

  #diff(values: unknown[]): Observation[] {
    if (!values.every(isValue))
      return this.#reportInvalidValue(
        `${this.#config.field}[${values.findIndex((value) => !isValue(value))}]`,
      )
    const observations: Observation[] = []
    const seenIn = ++this.#diffCount
    let missing = this.#known.size
    for (const value of values) {
      const entry = this.#known.get(value)
      if (entry === undefined) {
        this.#known.set(value, { seenIn })
        observations.push({ kind: 'learn', value })
      } else if (entry.seenIn !== seenIn) {
        entry.seenIn = seenIn
        missing--
      } else if (!this.#repeated.has(value)) {
        this.#repeated.add(value)
        observations.push({ kind: 'repeat', value })
      }
    }
    if (missing > 0)
      for (const value of this.#lastValues)
        if (this.#known.get(value)?.seenIn !== seenIn && this.#known.delete(value))
          observations.push({ kind: 'forget', value: value as Value })
    this.#lastValues = [...values]
    return observations
  }

  #reportUnexpectedReply(reply: Body | undefined): Observation[] {
    if (reply === undefined) return this.#reportOnce('no-reply', 'did not reply immediately from local state')
    if (reply.type === 'error')
      return this.#reportOnce(
        'error-reply',
        `replied with error ${formatField(reply.code)}: ${formatField(reply.text)}`,
      )
    return this.#reportOnce('wrong-type', `replied with "${reply.type}" instead of "${this.#config.reply}"`)
  }

  #reportMissingArray(): Observation[] {
    return this.#reportOnce('missing-array', `replied without an array in "${this.#config.field}"`)
  }

  #reportInvalidValue(path: string): Observation[] {
    return this.#reportOnce('invalid-value', `replied, but ${path} is not a number or a string`)
  }

  #reportOnce(reason: UnreadableReason, behavior: string): Observation[] {
    const detail = `the "${this.#config.request.type}" handler ${behavior.slice(0, maxDetailLength)}`
    if (this.#reported.has(detail)) return []
    this.#reported.add(detail)
    return [{ kind: 'unreadable', reason, detail }]
  }
}

/** Each sibling has its own vector, and a single value's timestamp is beside it in the reply. */
function selectVersion(reply: Body, item: Json, hasSiblings = false): Json | undefined {
  return hasSiblings && isRecord(item) ? item.vc : reply.ts
}

const isVersion = (value: Json | undefined) => typeof value === 'number' || isVersionVector(value)

function hasVersion(versions: StoredVersion[], wanted: StoredVersion): boolean {
  if (versions.includes(wanted)) return true
  return (
    typeof wanted === 'object' &&
    versions.some((other) => typeof other === 'object' && areVectorsEqual(other, wanted))
  )
}

function isValue(value: unknown): value is Value {
  return typeof value === 'string' || (typeof value === 'number' && Number.isFinite(value))
}

function formatField(field: unknown): string {
  return typeof field === 'string' ? `"${field}"` : typeof field === 'number' ? `${field}` : typeof field
}
