import type { Body, Json, Value } from '../protocol/message.ts'
import type { ReplicaRecord } from '../trace/event.ts'
import type { KeyObserverConfig, ObserverConfig } from '../trace/plan.ts'
import { formatStoreEntry } from '../trace/writes.ts'
import type { ProgramInstance } from './program.ts'

/** What an observation found that was not so before. */
export type Observation =
  | { kind: 'learn' | 'forget' | 'repeat'; value: Value; record?: ReplicaRecord }
  | { kind: 'unreadable'; problem: string }

/** Maelstrom's code for it. */
const keyDoesNotExist = 20

/** Watches what one node knows by asking it, outside the network, after everything that happens to it. */
export class StateObserver {
  readonly #observe: ObserverConfig
  /** Made once: what a program is handed is a copy of them. */
  readonly #requests: Body[]
  /** A place for each answer: writing past the end of a list is slow in a runner. */
  readonly #noAnswers: (Body | undefined)[]
  /** The last answers that were looked at to their end. */
  #answers: (Body | undefined)[] = []
  #list: unknown[] = []
  #known = new Set<unknown>()
  #repeated = new Set<unknown>()
  readonly #records = new Map<Value, ReplicaRecord>()
  #problems = new Set<string>()

  constructor(observe: ObserverConfig) {
    this.#observe = observe
    const { request } = observe
    this.#requests = 'keys' in observe ? observe.keys.map((key) => ({ ...request, key })) : [request]
    this.#noAnswers = Array.from(this.#requests, () => undefined)
  }

  /** `meddled` says what the program did besides answering, if anything. */
  observe(instance: ProgramInstance, meddled: () => string | undefined): Observation[] {
    const observe = this.#observe
    const { type } = observe.request
    const answers = this.#noAnswers.slice()
    let problem: string | undefined
    let unchanged = 0
    instance.query(this.#requests, (index, reply) => {
      if (typeof reply === 'string') problem ??= reply
      else answers[index] = reply
      if (reply === this.#answers[index]) unchanged++
    })
    instance.drainMicrotasks()
    const deed = meddled()
    if (deed !== undefined) return this.#once(answeringDoes(type, deed))
    if (problem !== undefined) return this.#once(unlookable(type, problem))
    if (unchanged === this.#requests.length) return []
    this.#answers = answers
    return 'keys' in observe ? this.#readKeys(observe, answers) : this.#read(answers[0])
  }

  #readKeys(observe: KeyObserverConfig, answers: (Body | undefined)[]): Observation[] {
    const { request, reply, field, keys, each, part } = observe
    const held: string[] = []
    for (const [index, key] of keys.entries()) {
      const answer = answers[index]
      if (answer === undefined) return this.#once(noAnswer(request.type))
      if (answer.type === 'error' && answer.code === keyDoesNotExist) continue
      if (answer.type !== reply) return this.#once(wrongAnswer(request.type, reply, answer))
      const given = answer[field]
      if (given === undefined) return this.#once(noField(request.type, field))
      if (each === true && !Array.isArray(given)) return this.#once(noList(request.type, field))
      for (const item of each === true ? (given as Json[]) : [given]) {
        const value = selectPart(item, part)
        const id = formatStoreEntry(key, value)
        if (!this.#records.has(id)) this.#records.set(id, { key, value })
        held.push(id)
      }
    }
    return this.#compareRecords(held)
  }

  #read(answer: Body | undefined): Observation[] {
    const { request, reply, field, columns } = this.#observe
    if (answer === undefined) return this.#once(noAnswer(request.type))
    if (answer.type !== reply) return this.#once(wrongAnswer(request.type, reply, answer))
    const list = answer[field]
    if (!Array.isArray(list)) return this.#once(noList(request.type, field))
    if (columns !== undefined) return this.#readRecords(list, columns)
    if (!this.#beginsAsBefore(list)) return this.#compare(list)
    return list.length === this.#list.length ? [] : this.#extend(list)
  }

  #readRecords(records: Json[], columns: string[]): Observation[] {
    const { request, field } = this.#observe
    const texts: string[] = []
    for (const record of records) {
      let text = ''
      for (const column of columns) {
        const cell = (record as { [column: string]: Json } | null)?.[column]
        if (!isValue(cell)) return this.#once(notAValue(request.type, `${field}[${texts.length}].${column}`))
        text += text === '' ? cell : ` ${cell}`
      }
      if (!this.#records.has(text))
        this.#records.set(
          text,
          Object.fromEntries(columns.map((column) => [column, (record as ReplicaRecord)[column] as Json])),
        )
      texts.push(text)
    }
    return this.#compareRecords(texts)
  }

  #compareRecords(ids: string[]): Observation[] {
    const observations = this.#compare(ids)
    for (const observation of observations)
      if (observation.kind !== 'unreadable')
        observation.record = this.#records.get(observation.value) as ReplicaRecord
    return observations
  }

  #beginsAsBefore(list: unknown[]): boolean {
    const last = this.#list
    if (list.length < last.length) return false
    for (let index = 0; index < last.length; index++) if (list[index] !== last[index]) return false
    return true
  }

  /** What most programs do most of the time: a set grows at its end, so what was there need not be looked at again. */
  #extend(list: unknown[]): Observation[] {
    const added = new Set<Value>()
    for (let index = this.#list.length; index < list.length; index++) {
      const value = list[index]
      if (!isValue(value) || this.#known.has(value) || added.has(value)) return this.#compare(list)
      added.add(value)
    }
    for (const value of added) {
      this.#known.add(value)
      this.#list.push(value)
    }
    return Array.from(added, (value) => ({ kind: 'learn', value }))
  }

  /** A Set tells 1 from "1" and holds every number and string by its own identity. */
  #compare(list: unknown[]): Observation[] {
    const sights: Observation[] = []
    const known = new Set<unknown>()
    for (let index = 0; index < list.length; index++) {
      const value = list[index]
      if (!isValue(value))
        return this.#once(notAValue(this.#observe.request.type, `${this.#observe.field}[${index}]`))
      if (known.has(value)) {
        if (!this.#repeated.has(value)) {
          this.#repeated.add(value)
          sights.push({ kind: 'repeat', value })
        }
        continue
      }
      known.add(value)
      if (!this.#known.has(value)) sights.push({ kind: 'learn', value })
    }
    for (const value of this.#known)
      if (!known.has(value)) sights.push({ kind: 'forget', value: value as Value })
    this.#known = known
    this.#list = [...list]
    return sights
  }

  /** Each problem is told once: a program that cannot be read stays so. */
  #once(problem: string): Observation[] {
    if (this.#problems.has(problem)) return []
    this.#problems.add(problem)
    return [{ kind: 'unreadable', problem }]
  }
}

function selectPart(item: Json, part: string | undefined): Json {
  const isRecord = typeof item === 'object' && item !== null && !Array.isArray(item)
  return part !== undefined && isRecord && Object.hasOwn(item, part) ? (item[part] as Json) : item
}

function isValue(value: unknown): value is Value {
  return typeof value === 'string' || (typeof value === 'number' && Number.isFinite(value))
}

function answeringDoes(type: string, deed: string): string {
  return `answering "${type}" ${deed}; reading must not change anything`
}

function unlookable(type: string, problem: string): string {
  return `the answer to "${type}" cannot be sent: ${problem}`
}

function noAnswer(type: string): string {
  return `"${type}" was not answered at once from memory`
}

function wrongAnswer(type: string, reply: string, answer: { [field: string]: unknown }): string {
  if (answer.type === 'error')
    return `"${type}" was answered with error ${shown(answer.code)}: ${shown(answer.text)}`
  return `"${type}" was answered with type ${shown(answer.type)} instead of "${reply}"`
}

function noList(type: string, field: string): string {
  return `the answer to "${type}" has no list "${field}"`
}

function noField(type: string, field: string): string {
  return `the answer to "${type}" has no "${field}"`
}

function notAValue(type: string, place: string): string {
  return `in the answer to "${type}", ${place} is neither a number nor a string`
}

function shown(field: unknown): string {
  return typeof field === 'string' ? `"${field}"` : typeof field === 'number' ? `${field}` : typeof field
}
