import { formatDuration, formatFullList, formatTimestamp } from '../../../../common/format.ts'
import { fastClockNode, type RaceConfig, raceKey } from '../../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../../demos/lww/demo.ts'
import type { RaceOutcome, RaceWrite } from '../../../../demos/lww/outcome.ts'
import type { RaceStep } from '../../../../demos/lww/steps.ts'
import type { ConflictMode } from '../../../../grading/checks/versions/versions.ts'
import { dominates, formatVector } from '../../../../simulator/protocol/version-vector.ts'
import { bothOrAll, findWriteByName, formatVersion } from './format.ts'
import { findLostWrites } from './summary.ts'

/** A short label for the step, and an explanation of its effect under each strategy. */
export type RaceStepDescription = { event: string } & { [mode in ConflictMode]: string }

export function describeRaceStep(step: RaceStep, demo: LwwDemo): RaceStepDescription {
  const quantifier = bothOrAll(demo.config.replicas)
  switch (step.kind) {
    case 'begin':
      return { event: describeStart(demo), lww: describeLwwRule(demo.config), vv: vectorRule }
    case 'partition':
      return {
        event: 'the network splits',
        lww: describePartition(step),
        vv: 'Both stores get the same requests at the same times.',
      }
    case 'write': {
      const { client, name, node } = step.write.lww
      const status = step.write.lww.outcome.kind === 'refused' ? 'rejected' : 'ok'
      return { event: `${client} writes ${name} at ${node}: ${status}`, ...describeWrite(step, demo) }
    }
    case 'heal':
      return {
        event: 'the partition heals',
        lww: 'The replicas gossip their values and timestamps. The later timestamp wins.',
        vv: 'The replicas gossip their values and vectors. A version is dropped only if another dominates it.',
      }
    case 'gossip':
      return {
        event: `${step.node} receives ${formatFullList(step.newValues)}`,
        lww: describeLwwMerge(step, demo),
        vv: describeVectorMerge(step, demo),
      }
    case 'read':
      return { event: `clients read at ${quantifier} replicas`, ...describeRead(step, demo) }
    case 'resolve': {
      const { client, node } = step.write
      return { event: `${client} merges them at ${node}`, ...describeResolution(step, demo) }
    }
    case 'end':
      return { event: 'the outcome of each write', lww: '', vv: '' }
  }
}

type WriteStep = Extract<RaceStep, { kind: 'write' }>
type GossipStep = Extract<RaceStep, { kind: 'gossip' }>
type ResolveStep = Extract<RaceStep, { kind: 'resolve' }>

function describeWrite({ write: { lww, vv }, before }: WriteStep, { config, outcomes }: LwwDemo) {
  const isAhead = lww.localTime > lww.receivedAt
  const stamp = `${lww.node} stamps ${lww.name} with its clock: ${formatTimestamp(lww.localTime)}${isAhead ? `, ${formatDuration(config.skewMs)} ahead of the true time` : ''}.`
  const old = before.lww[lww.node] ?? []
  const replaced =
    old.length === 0 ? '' : ` It replaces ${formatFullList(old)}, which ${lww.client} had read.`
  return { lww: stamp + replaced, vv: describeVector(vv, before.vv[vv.node] ?? [], outcomes.vv) }
}

function describeVector({ name, client, vc }: RaceWrite, old: string[], outcome: RaceOutcome) {
  if (vc === undefined) return `${name} is kept.`
  const vector = formatVector(vc)
  if (old.length === 0)
    return `No clock is used. ${name} gets the vector ${vector}: it includes only this write by ${client}.`
  const dominated = old.flatMap((other) => {
    const otherVector = findWriteByName(outcome, other)?.vc
    return otherVector === undefined || !dominates(vc, otherVector) ? [] : [formatVector(otherVector)]
  })
  const end = dominated.length === old.length ? `: ${formatFullList(old)} can be dropped.` : '.'
  return `${client} had read ${formatFullList(old)}, so ${name} gets ${vector}, which dominates ${formatFullList(dominated)}${end}`
}

function describeLwwMerge(
  { node, newValues, before, after }: GossipStep,
  { config, outcomes: { lww } }: LwwDemo,
): string {
  const [previous, current] = [before.lww[node] ?? [], after.lww[node] ?? []]
  const winner = findWriteByName(lww, current[0] ?? '')
  if (winner === undefined) return describeNoChange(node)
  const dropped = previous.filter((name) => !current.includes(name))
  const losers = (dropped.length > 0 ? dropped : newValues).flatMap(
    (name) => findWriteByName(lww, name) ?? [],
  )
  const [loser] = losers.filter(({ name }) => name !== winner.name)
  if (previous.length === 0) return `${node} was empty and stores ${winner.name}.`
  if (loser === undefined || loser.localTime > winner.localTime) return describeNoChange(node)
  const reason =
    loser.localTime === winner.localTime
      ? `both are stamped ${formatTimestamp(winner.localTime)}, and the larger node ID wins the tie`
      : `${winner.name} is stamped ${formatTimestamp(winner.localTime)}, later than ${loser.name}'s ${formatTimestamp(loser.localTime)}`
  if (dropped.length === 0 && !Object.values(before.lww).flat().includes(loser.name))
    return `Nothing changes at ${node}: no replica holds ${loser.name} any more.`
  if (dropped.length === 0) return `${node} keeps ${winner.name}, and not ${loser.name}: ${reason}.`
  const dropNote = `${node} drops ${loser.name}: ${reason}.`
  const skewNote =
    loser.receivedAt > winner.receivedAt
      ? ` Yet ${loser.name} was written ${formatDuration(loser.receivedAt - winner.receivedAt)} after ${winner.name}: ${winner.node}'s clock is ${formatDuration(config.skewMs)} ahead.`
      : ''
  return `${dropNote}${skewNote}${loser.outcome.kind === 'lost' ? ` ${loser.client} got an ack and is never notified.` : ''}`
}

function describeVectorMerge({ node, before, after }: GossipStep, { outcomes: { vv } }: LwwDemo): string {
  const [previous, current] = [before.vv[node] ?? [], after.vv[node] ?? []]
  const format = (names: string[]) => formatFullList(names.map((name) => formatVersion(name, 'vv', vv)))
  const added = current.filter((name) => !previous.includes(name))
  const dropped = previous.filter((name) => !current.includes(name))
  if (added.length === 0) return describeNoChange(node)
  if (previous.length === 0) return `${node} was empty and stores ${format(added)}.`
  if (dropped.length > 0)
    return `${format(added)} dominates ${format(dropped)}: its writer had read the older data, so ${node} drops it.`
  const reason =
    current.length === 2
      ? "neither vector dominates, because neither client had read the other's write"
      : "no vector dominates, because no client had read another's write"
  return `${node} keeps ${format(current)} as siblings: ${reason}.`
}

function describeRead({ after }: RaceStep, { config, outcomes: { lww } }: LwwDemo) {
  const quantifier = config.replicas === 2 ? 'Both' : 'All'
  const readValues = (mode: ConflictMode) => [...new Set(Object.values(after[mode]).flat())].sort()
  const lost = findLostWrites(lww).map(({ name }) => name)
  const lossNote =
    lost.length === 0
      ? ''
      : ` Nothing shows that ${formatFullList(lost)} ${lost.length === 1 ? 'was' : 'were'} ever there.`
  const conflict = readValues('vv').length < 2 ? '' : ' and report a conflict for a client to resolve'
  return {
    lww: `${quantifier} return ${formatFullList(readValues('lww'))}.${lossNote}`,
    vv: `${quantifier} return ${formatFullList(readValues('vv'))}${conflict}.`,
  }
}

function describeResolution({ write, before }: ResolveStep, demo: LwwDemo) {
  const isLost = findLostWrites(demo.outcomes.lww).length > 0
  return {
    lww: isLost
      ? 'There is nothing to resolve: a lost write cannot be read.'
      : 'There is nothing to resolve.',
    vv: describeVector(write, before.vv[write.node] ?? [], demo.outcomes.vv),
  }
}

const describeNoChange = (node: string) => `Nothing changes at ${node}.`
const describeLwwRule = (config: RaceConfig) =>
  `A replica stamps each write with its clock${config.skewMs === 0 ? '' : `; ${fastClockNode(config)}'s is ${formatDuration(config.skewMs)} ahead`}. The later timestamp wins.`
const describeStart = ({ outcomes: { lww } }: LwwDemo) =>
  `${formatFullList([...new Set(lww.writes.map(({ client }) => client))].sort())} will write "${raceKey}"`
const vectorRule =
  'Each write carries a vector that counts the writes it includes, per client. A version is dropped only if another vector dominates it by being at least as large for every client.'
const describePartition = ({ after }: RaceStep) =>
  `${formatFullList(Object.keys(after.lww))} are replicas of one store. They are now partitioned, and each keeps serving its clients.`
