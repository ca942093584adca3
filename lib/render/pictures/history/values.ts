import type { History, HistoryEntry } from '../../../analysis/history/history.ts'
import { abbreviateValue } from '../../../common/abbreviate.ts'
import { compareNaturally } from '../../../common/collections.ts'
import { formatJson, formatKey } from '../../../common/format.ts'
import { sanitize } from '../../../common/sanitize.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import { isVersionVector } from '../../../simulator/protocol/version-vector.ts'

const maxLength = 16
const maxListed = 6
const maxNamedNodes = 4
const isWord = (value: Json) =>
  typeof value === 'string' && /^(?!(true|false|null)$)[a-z]{1,16}$/i.test(value)

/** An example's own values need no quotes, and a cart is "milk+bread". Whatever else a program stores is shown as JSON. */
export function formatTableValue(value: Json): string {
  if (isWord(value)) return String(value)
  if (Array.isArray(value) && value.length > 0 && value.every(isWord)) return value.join('+')
  return abbreviateValue(formatJson(value), maxLength, '...')
}

/** As in "red", or "color=red". */
export function formatKeyed(key: Json | undefined, value: Json): string {
  return (key === undefined ? '' : `${formatTableKey(key)}=`) + formatTableValue(value)
}

export const formatTableKey = (key: Json) =>
  abbreviateValue(typeof key === 'string' ? formatKey(key) : formatJson(key), maxLength, '...')

/** A timestamp or a version vector, after a space. Empty for anything else. */
export function formatVersion(version: Json | undefined): string {
  // Rounding hides the noise of floating-point addition, but not a step of a microsecond.
  if (typeof version === 'number') return ` @${Number(version.toFixed(9))}`
  if (!isVersionVector(version)) return ''
  const counts = Object.entries(version).map(([client, count]) => `${sanitize(client)}:${count}`)
  return ` {${counts.sort().join(',')}}`
}

/** An entry needs its key only if the history shows several. A member has its incarnation, once that's above 0. */
export function formatEntry(
  { key, value, version }: HistoryEntry,
  { model, hasSeveralKeys }: History,
): string {
  if (model === 'membership' && version) return `${formatTableValue(value)}#${formatTableValue(version)}`
  return formatKeyed(hasSeveralKeys ? key : undefined, value)
}

/** Names a few items, and counts the rest. */
export function listBriefly(texts: string[]): string {
  const sorted = texts.toSorted(compareNaturally)
  if (sorted.length <= maxListed) return sorted.join(', ')
  return `${sorted.slice(0, maxListed - 1).join(', ')} and ${sorted.length - maxListed + 1} more`
}

export function listNodes(nodes: string[]): string {
  const distinct = [...new Set(nodes)]
  return distinct.length > maxNamedNodes ? `${distinct.length} nodes` : listBriefly(distinct)
}

/** As in "n1 learns", or "n1, n2 learn". */
export function conjugate(nodes: string[], verb: string, singular = `${verb}s`): string {
  return `${listNodes(nodes)} ${new Set(nodes).size === 1 ? singular : verb}`
}
