import {
  findVersionedWrites,
  formatList,
  formatTime,
  formatValue,
  formatVector,
  pluralize,
  type Run,
  type VersionedValue,
  type VersionedWrite,
} from '#checks'

// How versions and what was done with them are told.

/** "milk" {c1:1} */
export function versionText({ value, vc }: VersionedValue): string {
  return `${formatValue(value)} ${formatVector(vc)}`
}

/** "milk" {c1:1} and "bread" {c2:1}; or nothing. */
export function versionsText(versions: readonly VersionedValue[]): string {
  return versions.length === 0 ? 'nothing' : formatList(versions.map(versionText))
}

/** "x": as a key stands in a sentence. */
export function keyText(key: string): string {
  return JSON.stringify(key)
}

/** A write in one sentence. */
function writeText({ operation, arrival, key, value, context, reportedVc }: VersionedWrite): string {
  const answer = reportedVc === undefined ? '' : `, and was answered ${formatVector(reportedVc)}`
  return `${operation.client} wrote ${keyText(key)} = ${formatValue(value)} at ${operation.node} at ${formatTime(arrival.at)} with the context ${formatVector(context)}${answer}.`
}

/** Told at the most. */
const recent = 5

/** What was written under a key before an event, the latest last. */
export function historyOf(run: Run, key: string, { id }: { id: number }): string[] {
  const before = findVersionedWrites(run).filter((written) => written.key === key && written.arrival.id < id)
  const told = before.slice(-recent).map(writeText)
  return before.length <= recent ? told : [`${pluralize(before.length - recent, 'earlier write')}.`, ...told]
}
