import type { ProbeHost } from '../program/probe-api.ts'
import { formatPrimitive, getClassName, isObject, isPlainKey } from './values.ts'
import type { WriteLog } from './writes.ts'

// Captured before the program can replace them.
const { create, getOwnPropertyDescriptor, hasOwn, is, keys } = Object
const { isArray } = Array

/** A site whose value varies is left out of a call that reaches it more often than this. */
const maxPasses = 12
/** A longer object wouldn't fit on a row. This also ends a cycle. */
const maxObjectLength = 100

type SiteSummary = { first: unknown; last: unknown; count: number; varies: boolean }

/** Collects the values of one call's bindings and operands, in order. */
export function createLocalLog({ onLocal, onLastVisit, isProxy }: ProbeHost, writes: WriteLog) {
  let sites: { [site: number]: SiteSummary } = create(null)
  let log: { [index: number]: { site: number; value: unknown; isFirst: boolean } } = create(null)
  let length = 0
  let lastVisits: { [site: number]: number } = create(null)
  let visitCount = 0

  function visit(site: number): void {
    lastVisits[site] = visitCount++
  }

  function reportLastVisits(): void {
    for (const site in lastVisits) {
      const summary = sites[site]
      onLastVisit(+site, lastVisits[site] as number, summary && format(summary.last, maxObjectLength))
    }
  }

  /** Returns undefined for a function, and for an object that can't be shown whole in `room` characters. */
  function format(value: unknown, room: number): string | undefined {
    if (typeof value === 'function') return undefined
    if (!isObject(value)) return formatPrimitive(value)
    return canShow(value, room) ? formatObject(value, room) : undefined
  }

  /** Accepts plain objects, and short arrays without holes. */
  function canShow(object: object, room: number): boolean {
    // Objects are read when the call ends, so one that the call wrote to may no longer be what the line saw.
    if (room <= 0 || isProxy(object) || writes.mayHaveChanged(object)) return false
    if (!isArray(object)) return getClassName(object, isProxy) === 'Object'
    return object.length <= room / 3 && keys(object).length === object.length
  }

  function formatObject(object: object, room: number): string | undefined {
    const names = keys(object)
    let text = ''
    for (let index = 0; index < names.length; index++) {
      const name = names[index] as string
      const property = getOwnPropertyDescriptor(object, name)
      // A getter would run the program's code.
      if (property === undefined || !hasOwn(property, 'value')) return undefined
      if (index > 0) text += ', '
      if (!isArray(object)) text += `${formatKey(name)}: `
      const part = format(property.value, room - text.length - 2)
      if (part === undefined || text.length + part.length > room) return undefined
      text += part
    }
    return isArray(object) ? `[${text}]` : `{${text}}`
  }

  return {
    visit,
    add<T>(site: number, value: T): T {
      const summary = sites[site] ?? { first: value, last: value, count: 0, varies: false }
      sites[site] = summary
      summary.last = value
      visit(site)
      summary.varies ||= !is(summary.first, value)
      if (++summary.count <= maxPasses) log[length++] = { site, value, isFirst: summary.count === 1 }
      return value
    },
    reset(): void {
      sites = create(null)
      log = create(null)
      length = 0
      lastVisits = create(null)
    },
    report(): void {
      reportLastVisits()
      for (let index = 0; index < length; index++) {
        const { site, value, isFirst } = log[index] as (typeof log)[number]
        // The program can call its probe with anything.
        if (typeof site !== 'number') continue
        const { count, varies } = sites[site] as SiteSummary
        if (count > maxPasses && (varies || !isFirst)) continue
        const text = format(value, maxObjectLength)
        if (text !== undefined || varies) onLocal(site, text)
      }
    },
  }
}

const formatKey = (name: string) => (isPlainKey(name) ? name : formatPrimitive(name))
