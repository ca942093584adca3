import { formatDuration, formatFullList, formatTimestamp, pluralize } from '../../../../common/format.ts'
import type { LwwDemo } from '../../../../demos/lww/demo.ts'
import type { RaceOutcome, RaceWrite, WriteOutcome } from '../../../../demos/lww/outcome.ts'
import type { ConflictMode } from '../../../../grading/checks/versions/versions.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { wrapSimple } from '../../../format/simple-line.ts'
import { renderTable } from '../../../format/simple-table.ts'
import { formatVersion, strategyNames } from './format.ts'

/** Explains which writes each strategy lost and how the conflict was resolved. */
export function renderRaceSummary(demo: LwwDemo, style: RenderOptions): string[] {
  const strong = (text: string) => wrapSimple(text, style.width).map((line) => style.paint('strong', line))
  return [
    ...strong(summarizeLww(demo.outcomes.lww)),
    ...explainStrategy(demo, 'lww', style),
    '',
    ...strong(summarizeVectors(demo.outcomes.vv)),
    ...explainStrategy(demo, 'vv', style),
  ]
}

export function explainStrategy(
  { outcomes: { lww, vv }, config }: LwwDemo,
  mode: ConflictMode,
  { width }: RenderOptions,
): string[] {
  if (mode === 'vv') return wrapSimple(explainSiblings(vv), width)
  const losses = findLostWrites(lww).map((write) => explainLoss(write, lww, config.skewMs))
  if (losses.length === 0) return []
  return [...losses, formatTakeaway(config.skewMs)]
    .flatMap((text) => ['', ...wrapSimple(text, width)])
    .slice(1)
}

export function renderRaceVerdicts(
  { outcomes: { lww, vv } }: LwwDemo,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const renderVerdict = (outcome: RaceOutcome, text: string) => {
    const isSafe = findLostWrites(outcome).length === 0
    const lines = wrapSimple(`${isSafe ? symbols.passed : symbols.failed} ${text}`, width)
    return lines.map((line) => paint('strong', paint(isSafe ? 'good' : 'bad', line)))
  }
  return [...renderVerdict(lww, summarizeLww(lww)), ...renderVerdict(vv, summarizeVectors(vv))]
}

export function renderWriteOutcomeTable(demo: LwwDemo, { width, paint }: RenderOptions): string[] {
  const rows = listOutcomes(demo).map(({ write, lww, vv }) => [
    write.name,
    `${write.client} at ${write.node}`,
    formatTimestamp(write.receivedAt),
    formatTimestamp(write.localTime),
    lww,
    vv,
  ])
  const head = ['write', 'by', 'accepted', 'stamped', strategyNames.lww, strategyNames.vv]
  const align = ['left', 'left', 'right', 'right', 'left', 'left'] as const
  const table = renderTable({ head, rows, align }, width, paint)
  return [
    ...table.map((line) => line.replaceAll('LOST', paint('bad', 'LOST'))),
    '',
    ...wrapSimple(replacedNote, width),
  ]
}

/** The outcome table as sentences, for screen readers. */
export function describeWriteOutcomes(demo: LwwDemo): string[] {
  return listOutcomes(demo).map(
    ({ write, lww, vv }) =>
      `${write.name}, by ${write.client} at ${write.node}: ${strategyNames.lww}: ${lww}; ${strategyNames.vv}: ${vv}.`,
  )
}

function listOutcomes({ outcomes: { lww, vv } }: LwwDemo) {
  return lww.writes.map((write, index) => {
    const other = vv.writes[index]
    return { write, lww: formatOutcome(write.outcome), vv: other ? formatOutcome(other.outcome) : '' }
  })
}

function formatOutcome(outcome: WriteOutcome): string {
  switch (outcome.kind) {
    case 'refused':
      return 'rejected'
    case 'kept':
      return outcome.siblings.length === 0 ? 'kept' : `sibling of ${outcome.siblings.join(', ')}`
    case 'built-on':
      return `replaced by ${outcome.supersededBy}`
    case 'lost':
      return 'LOST'
  }
}

type LostWrite = RaceWrite & { outcome: Extract<WriteOutcome, { kind: 'lost' }> }

export function findLostWrites({ writes }: RaceOutcome): LostWrite[] {
  return writes.filter((write): write is LostWrite => write.outcome.kind === 'lost')
}

function explainLoss(lost: LostWrite, { writes }: RaceOutcome, skewMs: number): string {
  const { name, client, node, receivedAt, localTime, outcome } = lost
  const ackNote = `${client} wrote ${name} at ${node} at ${formatTimestamp(receivedAt)}, and the write was acknowledged.`
  const winner = writes.find((write) => write.name === outcome.replacedBy)
  if (winner === undefined || outcome.at === undefined) return `${ackNote} No replica shows it any more.`
  const mergeNote = `At ${formatTimestamp(outcome.at)} ${node} received ${winner.name}, which ${winner.client} had written at ${winner.node} at ${formatTimestamp(winner.receivedAt)}, and kept only ${winner.localTime === localTime ? 'one' : 'the one with the later timestamp'}.`
  const comparison = explainTimestamps(lost, winner, skewMs)
  const ancestors = findAncestors(name, writes)
  const ancestorNote =
    ancestors.length === 0 ? '' : ` ${name} had already replaced ${formatFullList(ancestors)}.`
  return `${ackNote} ${mergeNote} ${comparison}${ancestorNote} No later write took ${name} into account, and the loss was silent.`
}

/** The earlier writes that `name` replaced, directly or transitively. */
function findAncestors(name: string, writes: readonly RaceWrite[]): string[] {
  return writes.flatMap(({ name: earlier, outcome }) =>
    outcome.kind === 'built-on' && outcome.supersededBy === name
      ? [...findAncestors(earlier, writes), earlier]
      : [],
  )
}

function explainTimestamps(lost: RaceWrite, winner: RaceWrite, skewMs: number): string {
  if (winner.localTime === lost.localTime)
    return `Both are stamped ${formatTimestamp(winner.localTime)}, so the larger node ID wins: ${winner.name} stayed.`
  if (winner.receivedAt - lost.receivedAt === winner.localTime - lost.localTime)
    return `That was ${winner.name}.`
  const ahead = winner.localTime - winner.receivedAt > lost.localTime - lost.receivedAt ? winner : lost
  const comparison = `${ahead.node}'s clock is ${formatDuration(skewMs)} ahead: ${winner.name} is stamped ${formatTimestamp(winner.localTime)}, and ${lost.name} ${formatTimestamp(lost.localTime)}`
  if (winner.receivedAt > lost.receivedAt) return `${comparison}.`
  return `${comparison}, although it was written ${formatDuration(lost.receivedAt - winner.receivedAt)} after ${winner.name}.`
}

function summarizeLww(outcome: RaceOutcome): string {
  const lost = findLostWrites(outcome).map(({ name }) => name)
  const total = pluralize(countAcknowledged(outcome), 'acknowledged write')
  if (lost.length === 0) return `Last writer wins: of ${total}, none was lost this time.`
  return `Last writer wins: of ${total}, ${lost.length === 1 ? 'one was' : `${lost.length} were`} lost: ${formatFullList(lost)}.`
}

function summarizeVectors(outcome: RaceOutcome): string {
  const lost = findLostWrites(outcome).length
  const total = pluralize(countAcknowledged(outcome), 'write')
  return `Version vectors: of the same ${total}, ${lost === 0 ? 'none was lost' : `${lost} were lost`}.`
}

function countAcknowledged({ writes }: RaceOutcome): number {
  return writes.filter(({ outcome }) => outcome.kind !== 'refused').length
}

function explainSiblings(vv: RaceOutcome): string {
  const siblings = Object.values(vv.settledValues)[0] ?? []
  if (siblings.length < 2)
    return `Every replica shows ${siblings.join(', ')}: each write came from a client that had read the current value, so nothing was in conflict.`
  const versions = formatFullList(siblings.map((name) => formatVersion(name, 'vv', vv)))
  const kept = `No clock is used. A write's vector counts the writes of each client that went into it. ${versions} are concurrent: ${siblings.length === 2 ? 'neither vector dominates, so both' : 'no vector dominates, so all'} are kept as siblings, and a read reports the conflict.`
  if (vv.resolution === undefined) return `${kept} ${costNote}`
  const { write, convergedAt } = vv.resolution
  const agreed =
    convergedAt === undefined
      ? 'The replicas have not converged on it.'
      : `At ${formatTimestamp(convergedAt)} every replica held only that version.`
  return `${kept} Then ${write.client}, having read them, wrote ${formatVersion(write.name, 'vv', vv)}, whose vector dominates them all. ${agreed} ${costNote}`
}

const formatTakeaway = (skewMs: number) =>
  skewMs === 0
    ? 'The clocks were exact and the ack was valid: one replica had the write. But the rule keeps only one of several concurrent writes. Better clocks would not help.'
    : 'The ack was valid: one replica had the write. The rule itself discards one of two concurrent writes; clock skew only changes which.'
const costNote =
  'The cost: each version stores a counter per writing client, all siblings are kept, and only the application can merge them.'
const replacedNote = 'Replaced: deliberately overwritten by a client that had read it.'
