// Apart from text.ts, because that measures text, and the package to do so takes longer to load than some commands last.

/** "1 node", "2 nodes". */
export function pluralize(number: number, noun: string): string {
  return `${groups(number)} ${noun}${number === 1 ? '' : 's'}`
}

/** 12345 → "12,345". */
function groups(number: number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',')
}

/** A measured number for people: whole ones with their thousands set off, others to three digits, a half upwards. */
export function formatMetric(number: number): string {
  if (Number.isInteger(number)) return number < 0 ? `-${groups(-number)}` : groups(number)
  return Math.abs(number) >= 100
    ? formatMetric(Math.round(number))
    : String(Number((number * (1 + 1e-12)).toPrecision(3)))
}

/** A length of time for people: "148 ms", "2.31 s". */
export function formatDuration(ms: number): string {
  return ms < 1000 ? `${formatMetric(ms)} ms` : `${formatMetric(ms / 1000)} s`
}

/** A moment on a clock, to the millisecond, so that any two can be told apart: "2.464 s". */
export function formatTimestamp(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`
}

/** "a", "a and b", "a, b and c". */
export function formatFullList(names: readonly string[]): string {
  return names.length < 2 ? names.join() : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
}

/** With a capital letter at its beginning. */
export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
