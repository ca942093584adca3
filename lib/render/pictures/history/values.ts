import { abbreviateValue } from '../../../common/abbreviate.ts'
import { formatJson } from '../../../common/format.ts'
import type { Json } from '../../../simulator/protocol/message.ts'

const maxLength = 16
const isWord = (value: Json) => typeof value === 'string' && /^[a-z]{1,16}$/i.test(value)

/** An example's own values need no quotes, and a cart is "milk+bread". Whatever else a program stores is shown as JSON. */
export function formatTableValue(value: Json): string {
  if (isWord(value)) return String(value)
  if (Array.isArray(value) && value.length > 0 && value.every(isWord)) return value.join('+')
  return abbreviateValue(formatJson(value), maxLength, '...')
}
