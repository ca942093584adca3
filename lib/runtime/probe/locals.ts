import type { ProbeHost } from '../program/probe-api.ts'
import { formatPrimitive, isObject } from './values.ts'

const { create, is } = Object

/** Stands for a binding that had different values in one step, as in a loop. */
const severalValues = {}

/** Collects one step's bindings. It reports only primitives, because an object may have changed since it was bound. */
export function createLocalLog({ onLocal }: ProbeHost) {
  let values: { [site: number]: unknown } = create(null)
  return {
    add(site: number, value: unknown): void {
      values[site] = site in values && !is(values[site], value) ? severalValues : value
    },
    reset(): void {
      values = create(null)
    },
    report(): void {
      for (const site in values) {
        const value = values[site]
        if (!isObject(value) && typeof value !== 'function') onLocal(+site, formatPrimitive(value))
      }
    },
  }
}
