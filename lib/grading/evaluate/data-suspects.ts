// Which of a run's keys and values are worth an experiment, and what to replace them with.

import type { Violation } from '../../rules/checks/finding.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import type { Run } from '../../rules/checks/run.ts'
import { coerceToOtherType } from '../../rules/checks/values/set-workload.ts'
import type { UnusualKind } from '../../rules/mistakes/data-mistakes.ts'
import { canonicalJson } from '../../simulator/protocol/canonical-json.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { mapNames } from './map-names.ts'

type Datum = { role: 'key' | 'value'; value: Json }

export type DataSuspect = Datum & {
  /** Set for a number if a node stored any number as a string, and likewise for a numeric string. */
  isConverted: boolean
}

/** The unusual keys and values, in order of first use. */
export function listDataSuspects(run: Run): DataSuspect[] {
  const data = listData(run.plan)
  const written = new Set(data.flatMap(({ role, value }) => (role === 'value' ? [value] : [])))
  const stored = new Set<Json>(run.replicas.stored)
  const convertedTypes = new Set(
    [...written].flatMap((value) => {
      const coerced = coerce(value)
      return coerced !== undefined && stored.has(coerced) && !written.has(coerced) ? typeof value : []
    }),
  )
  return data.flatMap(({ role, value }) => {
    const isConverted = role === 'value' && convertedTypes.has(typeof value) && coerce(value) !== undefined
    return isPlain(value) && !isConverted ? [] : { role, value, isConverted }
  })
}

export const hasOnlyPlainData = memoizePerRun((run: Run) => listDataSuspects(run).length === 0)

/** Whether the failure came before any client had sent a key or a value, so that it can't be about them. */
export function precedesData(run: Run, { steps }: Violation): boolean {
  const lastEventId = steps.at(-1)?.eventId
  if (lastEventId === undefined) return false
  const operations = run
    .requests()
    .filter(({ sent }) => sent.event.id <= lastEventId)
    .map(({ invokedAt, client, node, request }) => ({ at: invokedAt, client, node, body: request }))
  return listData({ ...run.plan, operations }).length === 0
}

/** The first replacement of each sort. The sets sort differently, in case a bug depends on the order of values. */
export const plainSets = [
  { key: 'x', word: 'mango', number: 5555 },
  { key: 'a', word: 'apple', number: 1111 },
  { key: 'zz', word: 'zebra', number: 999_999 },
] as const

export type PlainSet = (typeof plainSets)[number]

/** Gives each suspect a plain value that the plan doesn't have. The first suspect gets the shortest. */
export function assignPlainValues(
  plan: Plan,
  suspects: DataSuspect[],
  plain: PlainSet,
): Map<DataSuspect, Json> {
  const taken = new Set(listData(plan).map(({ value }) => value))
  const counts = new Map<Json, number>()
  const take = (first: string | number): Json => {
    for (let count = counts.get(first) ?? 0; ; count++) {
      const value = typeof first === 'number' ? first + count : `${first}${count || ''}`
      counts.set(first, count + 1)
      if (!taken.has(value)) return value
    }
  }
  return new Map(
    suspects.map((suspect) => {
      // A program that converts every number would also convert a plain one.
      const needsWord = (typeof suspect.value === 'string') !== suspect.isConverted
      return [suspect, take(suspect.role === 'key' ? plain.key : needsWord ? plain.word : plain.number)]
    }),
  )
}

export function replaceData(plan: Plan, replacements: [Datum, Json][]): Plan {
  const byId = new Map(replacements.map(([datum, plain]) => [identify(datum), plain]))
  return mapNames(plan, {
    key: (key) => String(byId.get(identify({ role: 'key', value: key })) ?? key),
    value: (value) => byId.get(identify({ role: 'value', value })) ?? value,
  })
}

/** The plan's other keys or values that a careless comparison takes for this one, with equal strings first. */
export function listLookalikes(plan: Plan, { role, value }: Datum): Json[] {
  const others = listData(plan).flatMap((other) =>
    other.role === role && canonicalJson(other.value) !== canonicalJson(value) ? [other.value] : [],
  )
  const equal = others.filter((other) => isCoercible(value, other))
  return [...equal, ...others.filter((other) => !equal.includes(other) && isNearDuplicate(value, other))]
}

/** Chooses only the advice. `lookalike` is a value that the failure also needs. */
export function classifySuspect({ value, isConverted }: DataSuspect, lookalike?: Json): UnusualKind {
  if (isConverted) return 'coerced'
  if (lookalike !== undefined) return isCoercible(value, lookalike) ? 'coerced' : 'near-duplicate'
  if (!value) return 'falsy'
  if (typeof value === 'object') return 'structured'
  if (typeof value === 'number') return 'numeric'
  if (typeof value !== 'string') return 'other'
  if (value in Object.prototype) return 'inherited'
  if (reservedWord.test(value)) return 'reserved'
  if (coerce(value) !== undefined) return 'coerced'
  // A string that is also long or has letters beyond ASCII has too many ways to fail.
  const isShortAscii = value.length <= 2 * maxWordLength && !/[^\p{ASCII}\s]/u.test(value)
  return isShortAscii && /\W/.test(value) ? 'punctuated' : 'other'
}

const maxWordLength = 24
const reservedWord = /^([nc]\d+|null|undefined|true|false|NaN)$/

function isPlain(value: Json): boolean {
  if (typeof value === 'number') return Number.isInteger(value) && value > 0 && value < 2 ** 31
  if (typeof value !== 'string' || value.length > maxWordLength) return false
  return /^[a-z][a-z\d]*$/.test(value) && !(value in Object.prototype) && !reservedWord.test(value)
}

const identify = ({ role, value }: Datum) => `${role} ${canonicalJson(value)}`

function listData(plan: Plan): Datum[] {
  const data = new Map<string, Datum>()
  const collect =
    (role: Datum['role']) =>
    <Value extends Json>(value: Value) => {
      data.set(identify({ role, value }), { role, value })
      return value
    }
  mapNames(plan, { key: collect('key'), value: collect('value') })
  return [...data.values()]
}

function coerce(value: Json): Json | undefined {
  return typeof value === 'string' || typeof value === 'number' ? coerceToOtherType(value) : undefined
}

/** Whether `==` holds between a number and a string. */
function isCoercible(a: Json, b: Json): boolean {
  const types = [typeof a, typeof b]
  return types.includes('number') && types.includes('string') && Number(a) === Number(b)
}

function isNearDuplicate(a: Json, b: Json): boolean {
  if (typeof a === 'number' && typeof b === 'number') return (Math.abs(a) | 0) === (Math.abs(b) | 0)
  if (typeof a !== 'string' || typeof b !== 'string') return false
  const toLetters = (text: string) =>
    text
      .normalize('NFD')
      .toLowerCase()
      .match(/\p{L}|\d/gu)
      ?.sort()
      .join('')
  const sharesEnd = a.slice(0, 16) === b.slice(0, 16) || a.slice(-16) === b.slice(-16)
  return sharesEnd || (toLetters(a) !== undefined && toLetters(a) === toLetters(b))
}
