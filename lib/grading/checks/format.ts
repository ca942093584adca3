import type { Body, Json } from '../../simulator/protocol/message.ts'

/** A simulated time as people say it: "318 ms", "1.25 s". */
export function formatTime(ms: number): string {
  const rounded = round(ms, 1)
  if (rounded < 1000) return `${rounded} ms`
  return `${round(ms / 1000, 2)} s`
}

/** A JSON value as text, cut short when long. */
export function formatValue(value: Json | Body | undefined): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value)
  if (text.length <= 60) return text
  return typeof value === 'string' ? `${text.slice(0, 58)}…"` : `${text.slice(0, 59)}…`
}

/** A message's type with its article: `a "broadcast"`, `an "offer"`. */
export function formatType(type: Json | undefined): string {
  return `${/^([aeio]|u(?!ni|s))/i.test(String(type)) ? 'an' : 'a'} "${type}"`
}

/** "1 message", "2 messages", "50,000 messages" */
export function pluralize(amount: number, noun: string, plural = `${noun}s`): string {
  return `${formatNumber(amount)} ${amount === 1 ? noun : plural}`
}

/** "once", "twice", "1,200 times" */
export function formatOccurrences(amount: number): string {
  return amount === 1 ? 'once' : amount === 2 ? 'twice' : pluralize(amount, 'time')
}

/** "the one answer", "both answers", "all 12 answers" */
export function formatAllOf(amount: number, noun: string, plural = `${noun}s`): string {
  if (amount === 1) return `the one ${noun}`
  return amount === 2 ? `both ${plural}` : `all ${pluralize(amount, noun, plural)}`
}

export function formatNumber(amount: number): string {
  return String(round(amount, 2)).replace(/\B(?=(\d{3})+(?!\d)(?<!\.\d*))/g, ',')
}

/** "n1, n2 and n3", or with many, "n1, n2, n3 and 12 others" */
export function formatList(list: readonly string[], most = 4): string {
  const shown = list.length <= most ? list : [...list.slice(0, most - 1), `${list.length - most + 1} others`]
  const last = shown.at(-1) ?? 'none'
  return shown.length <= 1 ? last : `${shown.slice(0, -1).join(', ')} and ${last}`
}

function round(amount: number, digits: number): number {
  const scale = 10 ** digits
  // A hair more, or 1.005, which a computer holds as a little less, would go down.
  return Math.round(amount * scale * (1 + 1e-12)) / scale
}

/** The size of a search: "2 nodes, 2 values, 1 fault" */
export function formatSearchSize({
  nodes,
  values,
  faults,
}: {
  nodes: number
  values: number
  faults: number
}): string {
  return [pluralize(nodes, 'node'), pluralize(values, 'value'), pluralize(faults, 'fault')].join(', ')
}
