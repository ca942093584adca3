import {
  areVectorsEqual,
  type ConflictMode,
  dominates,
  type Finding,
  findMaximalVersions,
  formatTime,
  formatValue,
  formatVector,
  getConflictMode,
  holds,
  isDominated,
  type Run,
  type VersionedValue,
  type VersionedWrite,
} from '#checks'
import { isClient } from '#trace'
import { isUnknown, type Reading, readingsOf, readingText, writeOf } from './version-reads.ts'
import { historyOf, keyText, versionsText, versionText } from './version-words.ts'

/**
 * What a client reads is made of versions that were written, none of them twice and none that another has covered,
 * with the conflict told truly; and it holds all that this node's own clients wrote, unless something covers it.
 */
export function readsSiblings(run: Run): Finding {
  const mode = getConflictMode(run)
  const disturbed = disturbances(run)
  for (const reading of readingsOf(run)) {
    const heard = (disturbed.get(reading.node) ?? []).filter((id) => id < reading.arrival.id)
    const problem = problemOf(reading, mode, heard)
    if (problem === undefined) continue
    return {
      kind: 'fails',
      at: reading.arrival.at,
      message: `${readingText(reading)}. ${problem}`,
      chain: historyOf(run, reading.key, reading.arrival),
    }
  }
  return holds
}

/** When each node heard from another one, as ids of events. Until then it knows its clients' writes alone. */
function disturbances({ trace }: Run): Map<string, number[]> {
  const heard = new Map<string, number[]>(trace.plan.nodes.map((node) => [node, []]))
  for (const event of trace.events) {
    if (event.kind === 'deliver' && !isClient(event.src) && !isClient(event.dest))
      heard.get(event.dest)?.push(event.id)
  }
  return heard
}

/** `heard` are the messages of other nodes that came before the read. */
function problemOf(reading: Reading, mode: ConflictMode, heard: number[]): string | undefined {
  const { operation, before, key, node, arrival, shown } = reading
  const isLone = heard.length === 0
  const taken = before.filter((written) => written.operation.node === node)
  // A write may show from when it came, and must from when it's acknowledged.
  const own = taken.filter((written) => (written.operation.reply?.at ?? arrival.at + 1) <= arrival.at)
  const [last] = own.slice(-1)
  if (isUnknown(operation)) return last === undefined ? undefined : notUnknown(last)
  if ((isLone ? taken : before).length === 0) return isUnwritten(key, isLone ? node : undefined)
  if (shown === undefined) return shapeText
  return (
    wrongVersions(shown, before) ??
    (mode === 'lww' ? wrongLast(shown, last, taken, heard) : wrongSiblings(shown, own)) ??
    wrongConflict(reading, mode, shown)
  )
}

/** Versions that nobody wrote, or that stand there twice. */
function wrongVersions(shown: VersionedValue[], before: VersionedWrite[]): string | undefined {
  if (shown.length === 0) return emptyText
  const seen = new Set<VersionedWrite>()
  for (const version of shown) {
    const written = writeOf(version, before)
    if (written === undefined) return notWritten(version, before)
    if (seen.has(written)) return `${versionText(version)} stands there more than once.`
    seen.add(written)
  }
  return undefined
}

function wrongSiblings(shown: VersionedValue[], own: VersionedWrite[]): string | undefined {
  const old = shown.find((version) => isDominated(version, shown))
  if (old !== undefined) {
    const newer = shown.find(({ vc }) => dominates(vc, old.vc) && !dominates(old.vc, vc)) as VersionedValue
    return `${versionText(newer)} covers ${versionText(old)}, whose every entry is as large or smaller; so ${formatValue(old.value)} is settled and should be gone.`
  }
  const lost = findMaximalVersions(own).find(({ vc }) => !shown.some((version) => dominates(version.vc, vc)))
  return lost === undefined ? undefined : `${takenHere(lost)}, and nothing there covers that.`
}

function wrongLast(
  shown: VersionedValue[],
  last: VersionedWrite | undefined,
  taken: VersionedWrite[],
  heard: number[],
): string | undefined {
  if (shown.length > 1) return 'In lww mode a key has one value.'
  const [version] = shown
  if (last === undefined || version === undefined || writeOf(version, taken.slice(taken.indexOf(last))))
    return undefined
  // What another node has told since may be the later one.
  if (heard.some((id) => id > last.arrival.id)) return undefined
  return `${takenHere(last)}. That is its latest, and replaces what was there.`
}

function wrongConflict(
  { operation }: Reading,
  mode: ConflictMode,
  shown: VersionedValue[],
): string | undefined {
  const conflict = operation.reply?.body.conflict
  const expected = mode === 'vv' && shown.length > 1
  if (conflict === expected) return undefined
  return mode === 'lww'
    ? 'In lww mode conflict is always false.'
    : `With ${shown.length === 1 ? 'one value' : 'several values'} conflict should be ${expected}.`
}

const shapeText =
  'It should be a "vv_read_ok" whose values are a list of {"value": …, "vc": {…}}, with these two fields and no others.'
const emptyText = 'The list of values is never empty: a read shows a version, or is answered with error 20.'

function takenHere({ operation: { node, reply, client }, value, vc, reportedVc }: VersionedWrite): string {
  const isRight = reportedVc !== undefined && areVectorsEqual(reportedVc, vc)
  const vector = isRight ? formatVector(vc) : `whose vector should be ${formatVector(vc)},`
  return `${node} had acknowledged ${client}'s ${formatValue(value)}${isRight ? '' : ','} ${vector} at ${formatTime(reply?.at ?? 0)}`
}

function notUnknown(last: VersionedWrite): string {
  return `${takenHere(last)}, so the key exists.`
}

function isUnwritten(key: string, node: string | undefined): string {
  const where = node === undefined ? '' : ` at ${node}, which had heard of no other node yet`
  return `Nobody had written ${keyText(key)}${where}. Such a key is answered with error 20.`
}

function notWritten(version: VersionedValue, before: VersionedWrite[]): string {
  const meant = before.filter(({ value }) => JSON.stringify(value) === JSON.stringify(version.value))
  // A wrong vector given out with the write is shown as it was given out.
  const given = meant.find(
    ({ reportedVc }) => reportedVc !== undefined && areVectorsEqual(reportedVc, version.vc),
  )
  if (given !== undefined)
    return `When ${given.operation.client} wrote it, ${formatValue(version.value)} should have got ${formatVector(given.vc)}, and got ${formatVector(version.vc)}.`
  return meant.length === 0
    ? `Nobody had written ${formatValue(version.value)} under this key.`
    : `${formatValue(version.value)} was written as ${versionsText(meant)}, and not with another vector.`
}
