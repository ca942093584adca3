import { abbreviateValue } from '../../../common/abbreviate.ts'
import { compareNaturally } from '../../../common/collections.ts'
import { formatJson, formatList, pluralize } from '../../../common/format.ts'
import { type Body, isHeader, isRecord, type Json } from '../../../simulator/protocol/message.ts'
import { formatTableValue } from './values.ts'

const maxFields = 3
const maxNameLength = 24
/** A longer array or object is counted instead of quoted. */
const maxQuotedLength = 48
/** As in Git. */
const digestPrefixLength = 7

/** The fields that are always counted, as in "16 digests", each with its singular. */
const countedFields = new Map([
  ['digests', 'digest'],
  ['hashes', 'hash'],
  ['entries', 'entry'],
])

/** Zero-padded numbers don't count, because different ones have the same prefix. */
const isDigest = (text: string) =>
  /^[0-9a-f]{12,}$/.test(text) && /[a-f]/.test(text) && !text.startsWith('000')
/** Such as a field name, a node ID or a tag. It can't be mistaken for a number, so it needs no quotes. */
const isName = (text: string) => text.length <= maxNameLength && /^[a-z][\w#-]*$/i.test(text)
const countItems = (value: Json) =>
  typeof value === 'object' && value !== null ? Object.keys(value).length : undefined

export const quoteName = (name: string) => abbreviateValue(formatJson(name), maxNameLength, '...')

/** A message's fields, by default without the empty ones: `digest 5f3a09c`, `counts {n1: 3}` or `64 items in "buckets"`. */
export function describeFields(body: Body, { keepsEmpty = false } = {}): string {
  const fields = Object.entries(body).filter(
    ([name, value = null]) => !isHeader(name) && (keepsEmpty || countItems(value) !== 0),
  )
  if (fields.length === 0) return `an empty ${quoteName(body.type)}`
  const phrases = fields.slice(0, maxFields).map(([name, value = null]) => describeField(name, value))
  if (fields.length > maxFields) phrases.push(pluralize(fields.length - maxFields, 'more field'))
  return formatList(phrases)
}

function describeField(name: string, value: Json): string {
  const count = countItems(value)
  const singular = countedFields.get(name)
  if (count !== undefined && singular !== undefined) return pluralize(count, singular, name)
  const text = formatContents(value)
  if (count !== undefined && text.length > maxQuotedLength)
    return `${pluralize(count, 'item')} in ${quoteName(name)}`
  return `${formatContents(name)} ${text}`
}

export function formatContents(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(formatContents).join(', ')}]`
  if (isRecord(value)) {
    const pairs = Object.entries(value).map(
      ([key, item = null]) => `${formatContents(key)}: ${formatContents(item)}`,
    )
    return `{${pairs.sort(compareNaturally).join(', ')}}`
  }
  if (typeof value !== 'string') return formatTableValue(value)
  if (isDigest(value)) return value.slice(0, digestPrefixLength)
  return isName(value) ? value : formatTableValue(value)
}
