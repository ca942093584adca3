// Import no packages here: the CLI loads this file at startup.

import { abbreviatePadding, abbreviateValue, printedStrings } from './abbreviate.ts'
import { escapeJson } from './escape.ts'

/** Up to two decimals: "12,345.68". */
export function formatNumber(value: number): string {
  return String(round(value, 2)).replace(/\B(?=(\d{3})+(?!\d)(?<!\.\d*))/g, ',')
}

/** Three significant digits, or a whole number from 100 up: "0.00123", "45.7", "12,346". */
export function formatMetric(value: number): string {
  if (Math.abs(value) >= 100) return formatNumber(Math.round(value))
  return String(Number((value * roundingBias).toPrecision(3)))
}

const dayMs = 86_400_000
const spansDays = (ms: number) => ms >= 2 * dayMs && ms < Infinity
const formatWholeDays = (ms: number) => `${Math.floor(ms / dayMs)} d`

/** A run's times are negative until its workload begins. Anything under a microsecond is a rounding error. */
const isStartup = (ms: number) => ms <= -0.001

/** Every formatter of a run's times prints this instead of a negative number. */
export const startupTime = 'startup'

/** For a clause about the time `ms` that would read badly with `startupTime` in it, such as "at 2 s of 10 s". */
export function formatTimeClause(ms: number, clause: string): string {
  return isStartup(ms) ? `during ${startupTime}` : clause
}

/** A time with enough precision to compare it with a limit, or find it in a diagram: "318.4 ms", "1.124 s", "10.25 s". */
export function formatTime(ms: number): string {
  if (isStartup(ms)) return startupTime
  if (spansDays(ms)) return formatExactTime(ms)
  const rounded = round(ms, 1)
  return rounded < 1000 ? `${rounded} ms` : `${round(ms / 1000, ms < 10_000 ? 3 : 2)} s`
}

/** A node's clock, given in whole ms, with the digits that its program sees: "1015.643 s". */
export const formatClockReading = (ms: number) => `${ms / 1000} s`

/** A duration rounded like any other metric, for tables and charts: "318 ms", "10.3 s". */
export function formatDuration(ms: number): string {
  return ms < 1000 ? `${formatMetric(ms)} ms` : `${formatMetric(ms / 1000)} s`
}

/** The spread of some samples: "40 ms to 1.2 s", or "40 ms" if they round to the same value. */
function formatDurationRange(samples: readonly number[]): string {
  return [...new Set([Math.min(...samples), Math.max(...samples)].map(formatDuration))].join(' to ')
}

/** The size of a clock's error: "5 s" or "10 days". */
export const formatSkew = (ms: number) =>
  ms < 2 * dayMs ? formatDuration(ms) : `${formatMetric(ms / dayMs)} days`

/** A clock's offset: "+5 s". */
export const formatOffset = (ms: number) => `${ms < 0 ? '-' : '+'}${formatSkew(Math.abs(ms))}`

/** Seconds with fixed decimals: "17.10 s". Use this instead of `toFixed`, which rounds some halves down. */
function formatFixedSeconds(ms: number, decimals: number): string {
  return `${round(ms / 1000, decimals).toFixed(decimals)} s`
}

/** A time with fixed decimals, so that a list of them lines up. */
export function formatFixedTime(ms: number, decimals: number): string {
  return isStartup(ms) ? startupTime : formatFixedSeconds(ms, decimals)
}

/** At most six characters for times from 0 to 100 s. */
export function formatShortTime(ms: number): string {
  if (isStartup(ms)) return startupTime
  return ms < 999.5 ? `${Math.round(ms)} ms` : formatFixedSeconds(ms, ms < 9995 ? 2 : 1)
}

/** More precise than `formatDuration` above one second, to distinguish nearby events. */
export function formatExactTime(ms: number): string {
  if (isStartup(ms)) return startupTime
  // Smaller offsets only order the events of one instant.
  if (Math.abs(ms) < 0.001) return formatDuration(0)
  // A paused cluster can get this far.
  if (spansDays(ms)) return `${formatWholeDays(ms)} + ${formatFixedSeconds(ms % dayMs, 2)}`
  return ms < 1000 ? formatDuration(ms) : formatFixedSeconds(ms, ms < 10_000 ? 3 : 2)
}

/** `formatExactTime` for a narrow column, which has no room for both days and seconds. */
export const formatColumnTime = (ms: number) =>
  spansDays(ms) ? `${formatWholeDays(ms)} +` : formatExactTime(ms)

/** Always three decimals, so that timestamps line up: "2.460 s". */
export function formatTimestamp(ms: number): string {
  return formatFixedSeconds(ms, 3)
}

/** JSON that is safe to show. Only padded strings are shortened. */
export function formatJson(value: unknown, indent?: number): string {
  return formatRecorded(JSON.stringify(value, undefined, indent) ?? 'undefined')
}

/** `formatJson` for text that already has JSON strings in it, such as a recorded variable. */
export function formatRecorded(text: string): string {
  return text.replace(printedStrings, (printed) => escapeJson(abbreviatePadding(printed)))
}

export const maxValueLength = 60

/** A value in at most `maxValueLength` columns. To shorten it further, use abbreviate.ts. */
export function formatValue(value: unknown): string {
  return value === undefined ? 'nothing' : abbreviateValue(formatJson(value), maxValueLength)
}

/** A store's key, without quotes if it's one plain word. */
export function formatKey(key: string): string {
  return /^\w[\w:/-]{0,23}$/.test(key) ? key : formatValue(key)
}

/** A part of a replica's state: a value, a store's entry (`cart = "milk"`), or another record, which its ID describes. */
export function formatObserved({
  value,
  record,
}: {
  value: unknown
  record?: Record<string, unknown> | undefined
}): string {
  if (record === undefined) return formatValue(value)
  return typeof record.key === 'string'
    ? `${formatKey(record.key)} = ${formatValue(record.value)}`
    : escapeJson(String(value))
}

/** A message type with its article: `a "broadcast"`, `an "offer"`. */
export function formatType(type: unknown): string {
  return `${/^([aeio]|u(?!ni|s))/i.test(String(type)) ? 'an' : 'a'} "${type}"`
}

/** "1 message", "50,000 messages" */
export function pluralize(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatNumber(count)} ${count === 1 ? noun : plural}`
}

/** "once", "twice", "1,200 times" */
export function formatOccurrences(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : pluralize(count, 'time')
}

/** "a", "a and b", "a, b and c" */
export function formatFullList(items: readonly string[]): string {
  return items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`
}

/** Abbreviates long lists: "n1, n2, n3 and 12 others". */
export function formatList(items: readonly string[], maxItems = 4): string {
  if (items.length === 0) return 'none'
  if (items.length <= maxItems) return formatFullList(items)
  return formatFullList([...items.slice(0, maxItems - 1), `${items.length - maxItems + 1} others`])
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/** Makes halves round up even when floating point stores them slightly low, as it does 1.005. */
const roundingBias = 1 + 1e-12

function round(value: number, digits: number): number {
  if (Number.isInteger(value)) return value
  const scale = 10 ** digits
  return Math.round(value * scale * roundingBias) / scale
}

/** "850 B", "12.3 kB" or "1.89 MB". */
export function formatBytes(bytes: number): string {
  if (bytes < 999.5) return `${Math.round(bytes)} B`
  return bytes < 999_500 ? `${formatMetric(bytes / 1e3)} kB` : `${formatMetric(bytes / 1e6)} MB`
}

/** Never rounds to "0%" or "100%", which would claim "never" or "always". */
export function formatPercent(fraction: number): string {
  return formatFixedPercent(fraction, 0)
}

/** `formatPercent` with decimals: "12.50%", ">99.99%". */
function formatFixedPercent(fraction: number, decimals: number): string {
  return `${formatPortion(100 * fraction, 100, decimals)}%`
}

/** A part of `whole` with fixed decimals. It never rounds to none or all: 0.99996 of 1 is ">0.999". */
export function formatPortion(part: number, whole: number, decimals: number): string {
  const rounded = round(part, decimals)
  const unit = 10 ** -decimals
  if (part > 0 && rounded === 0) return `<${unit.toFixed(decimals)}`
  if (part < whole && rounded >= whole) return `>${(whole - unit).toFixed(decimals)}`
  return rounded.toFixed(decimals)
}

/** The formatters that graders use, under one name. */
export const format = {
  time: formatTime,
  clockReading: formatClockReading,
  duration: formatDuration,
  number: formatNumber,
  metric: formatMetric,
  percent: formatPercent,
  durationRange: formatDurationRange,
  fixedPercent: formatFixedPercent,
  portion: formatPortion,
  bytes: formatBytes,
  value: formatValue,
  type: formatType,
  list: formatList,
  count: pluralize,
  times: formatOccurrences,
}
