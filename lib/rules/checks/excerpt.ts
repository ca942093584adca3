// `formatValue` keeps the ends of a long value. These functions keep the part that a failure is about.

import { abbreviateValue, estimateWidth } from '../../common/abbreviate.ts'
import { formatChecksum } from '../../common/checksum.ts'
import { escapeJson } from '../../common/escape.ts'
import { formatJson, formatValue, maxValueLength } from '../../common/format.ts'
import type { Value } from '../../simulator/protocol/message.ts'

/** The part of a value to keep: one of its fields, or the first occurrence of a value at any depth. */
export type ExcerptFocus = { field: string } | { value: Value }

/** Even the part that failed needs a limit, because a program can put megabytes in it. */
const maxFocusLength = 200
const maxFields = 10
/** How much of two long strings to show on each side of their first difference. */
const leadLength = 20

/**
 * JSON that omits what surrounds `focus` if the whole is too long: `{…,"max":411}`. Without a focus, or if the value
 * doesn't contain it, any field could be the wrong one, so each is abbreviated separately.
 */
export function formatExcerpt(json: unknown, focus?: ExcerptFocus): string {
  if (fits(json)) return formatValue(json)
  const path = focus && findPath(json, focus)
  if (path) return formatPath(json, path, formatFocus)
  if (!isContainer(json) || Array.isArray(json)) return formatFocus(json)
  const entries = Object.entries(json).filter(([, item]) => item !== undefined)
  const fields = entries.slice(0, maxFields).map(([key, item]) => `${formatValue(key)}:${formatValue(item)}`)
  return `{${fields.join()}${entries.length > maxFields ? ',…' : ''}}`
}

/** Excerpts of two unequal values that both show their first difference. */
export function formatDifference(a: unknown, b: unknown): [string, string] {
  const { path, offset } = findDifference(a, b) ?? { path: [], offset: 0 }
  const formatLeaf = (leaf: unknown) =>
    typeof leaf === 'string' && offset > leadLength ? formatAround(leaf, offset) : formatFocus(leaf)
  return [formatPath(a, path, formatLeaf), formatPath(b, path, formatLeaf)]
}

const isContainer = (json: unknown): json is Record<string, unknown> =>
  typeof json === 'object' && json !== null

const fits = (json: unknown) => json === undefined || estimateWidth(formatJson(json)) <= maxValueLength

const formatFocus = (json: unknown) => abbreviateValue(formatJson(json), maxFocusLength)

function formatAround(text: string, offset: number): string {
  // Half of a surrogate pair would look like the program's mistake.
  const align = (index: number) => index + Number((text.codePointAt(index - 1) ?? 0) > 0xffff)
  const start = align(offset - leadLength)
  const end = align(offset + leadLength)
  const excerpt = `…${text.slice(start, end)}${end < text.length ? '…' : ''}`
  return escapeJson(JSON.stringify(excerpt)) + formatChecksum(text)
}

function formatPath(json: unknown, [key, ...rest]: string[], formatLeaf: (leaf: unknown) => string): string {
  if (fits(json)) return formatValue(json)
  if (key === undefined || !isContainer(json)) return formatLeaf(json)
  const keys = Object.keys(json)
  // The difference is that this side lacks the key, which the end of an array or the other keys show.
  if (!keys.includes(key))
    return Array.isArray(json) ? formatPath(json, keys.slice(-1), formatFocus) : formatExcerpt(json)
  const item = formatPath(json[key], rest, formatLeaf)
  const before = key === keys[0] ? '' : '…,'
  const after = key === keys.at(-1) ? '' : ',…'
  return Array.isArray(json) ? `[${before}${item}${after}]` : `{${before}${formatValue(key)}:${item}${after}}`
}

function findPath(json: unknown, focus: ExcerptFocus): string[] | undefined {
  if ('field' in focus)
    return isContainer(json) && json[focus.field] !== undefined ? [focus.field] : undefined
  if (json === focus.value) return []
  for (const [key, item] of isContainer(json) ? Object.entries(json) : []) {
    const path = findPath(item, focus)
    if (path) return [key, ...path]
  }
  return undefined
}

/** `offset` is the length of the common prefix, if the parts that differ are strings. */
function findDifference(a: unknown, b: unknown): { path: string[]; offset: number } | undefined {
  if (a === b) return undefined
  if (typeof a === 'string' && typeof b === 'string') {
    let offset = 0
    while (a[offset] === b[offset]) offset++
    return { path: [], offset }
  }
  if (!isContainer(a) || !isContainer(b) || Array.isArray(a) !== Array.isArray(b))
    return { path: [], offset: 0 }
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const found = findDifference(a[key], b[key])
    if (found) return { ...found, path: [key, ...found.path] }
  }
  return undefined
}
