import { fastClockNode, type RaceConfig, raceKey } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import type { RaceWrite } from '../../../demos/lww/outcome.ts'
import type { RaceStep } from '../../../demos/lww/steps.ts'
import { formatDuration, formatFullList, formatTimestamp } from '../../../grading/checks/format.ts'
import { dominates, formatVector } from '../../../grading/checks/versions/version-vector.ts'
import type { ConflictMode } from '../../../grading/checks/versions/versions.ts'
import { bothOrAll, findWriteByName, formatVersion } from './format.ts'

/** What happens in a step, in a few words; and what comes of it under either rule, and why, in a sentence or two. */
export type RaceStepDescription = { event: string } & { [mode in ConflictMode]: string }

export function describeRaceStep(step: RaceStep, demo: LwwDemo): RaceStepDescription {
  const all = bothOrAll(demo.config.replicas)
  switch (step.kind) {
    case 'begin':
      return { event: aboutTo(demo), lww: dating(demo.config), vv: vectorRule }
    case 'cut':
      return { event: 'the network is cut', lww: cutOff(step), vv: sameRequests }
    case 'write': {
      const { client, name, node } = step.write.lww
      const ends = step.write.lww.fate.kind === 'refused' ? 'refused' : 'ok'
      return { event: `${client} writes ${name} at ${node}: ${ends}`, ...written(step, demo) }
    }
    case 'heal':
      return { event: 'the cut heals', ...healed }
    case 'hear':
      return {
        event: `${step.node} hears of ${formatFullList(step.newValues)}`,
        lww: heardByDate(step, demo),
        vv: heardByVector(step, demo),
      }
    case 'read':
      return { event: `clients read at ${all} replicas`, ...read(step, demo) }
    case 'settle': {
      const { client, name, node } = step.write
      return { event: `${client} writes ${name} at ${node}: ok`, ...settled(step, demo) }
    }
    case 'end':
      return { event: 'what became of the writes', lww: '', vv: '' }
  }
}

type Write = Extract<RaceStep, { kind: 'write' }>
type Hear = Extract<RaceStep, { kind: 'hear' }>
type Settle = Extract<RaceStep, { kind: 'settle' }>

function written({ write: { lww, vv }, before }: Write, { config, outcomes }: LwwDemo) {
  const isAhead = lww.clock > lww.takenAt
  const date = `${lww.node} dates ${lww.name} by its own clock: ${formatTimestamp(lww.clock)}${isAhead ? `, ${formatDuration(config.skewMs)} ahead of the true time` : ''}.`
  const old = before.lww[lww.node] ?? []
  const replaced =
    old.length === 0 ? '' : ` It replaces ${formatFullList(old)}, which ${lww.client} had read.`
  return { lww: date + replaced, vv: vectorGot(vv, before.vv[vv.node] ?? [], { config, outcomes }) }
}

function vectorGot(
  { name, client, vc }: RaceWrite,
  old: string[],
  { outcomes }: Pick<LwwDemo, 'outcomes' | 'config'>,
) {
  if (vc === undefined) return `${name} is kept.`
  const vector = formatVector(vc)
  if (old.length === 0)
    return `No clock is asked. ${name} gets the vector ${vector}: one write of ${client}, this one, and no other.`
  const below = old.flatMap((other) => {
    const its = findWriteByName(outcomes.vv, other)?.vc
    return its === undefined || !dominates(vc, its) ? [] : [formatVector(its)]
  })
  const end = below.length === old.length ? `: ${formatFullList(old)} may go.` : '.'
  return `${client} had read ${formatFullList(old)}, so ${name} gets ${vector}, which covers ${formatFullList(below)}${end}`
}

function heardByDate(
  { node, newValues, before, after }: Hear,
  { config, outcomes: { lww } }: LwwDemo,
): string {
  const [had, has] = [before.lww[node] ?? [], after.lww[node] ?? []]
  const winner = findWriteByName(lww, has[0] ?? '')
  if (winner === undefined) return unchanged(node)
  const gone = had.filter((name) => !has.includes(name))
  const losers = (gone.length > 0 ? gone : newValues).flatMap((name) => findWriteByName(lww, name) ?? [])
  const [loser] = losers.filter(({ name }) => name !== winner.name)
  if (had.length === 0) return `${node} held nothing, and takes ${winner.name}.`
  if (loser === undefined || loser.clock > winner.clock) return unchanged(node)
  const dates =
    loser.clock === winner.clock
      ? `both are dated ${formatTimestamp(winner.clock)}, and the larger name of a node wins the tie`
      : `${winner.name} is dated ${formatTimestamp(winner.clock)}, later than ${loser.name}'s ${formatTimestamp(loser.clock)}`
  if (gone.length === 0 && !Object.values(before.lww).flat().includes(loser.name))
    return `Nothing changes at ${node}: no replica holds ${loser.name} any more.`
  if (gone.length === 0) return `${node} keeps ${winner.name}, and not ${loser.name}: ${dates}.`
  const drops = `${node} drops ${loser.name}: ${dates}.`
  const yet =
    loser.takenAt > winner.takenAt
      ? ` Yet ${loser.name} was written ${formatDuration(loser.takenAt - winner.takenAt)} after ${winner.name}: ${winner.node}'s clock is ${formatDuration(config.skewMs)} ahead.`
      : ''
  return `${drops}${yet}${loser.fate.kind === 'lost' ? ` ${loser.client}, who was told ok, hears nothing of it.` : ''}`
}

function heardByVector({ node, before, after }: Hear, { outcomes: { vv } }: LwwDemo): string {
  const [had, has] = [before.vv[node] ?? [], after.vv[node] ?? []]
  const text = (names: string[]) => formatFullList(names.map((name) => formatVersion(name, 'vv', vv)))
  const gained = has.filter((name) => !had.includes(name))
  const gone = had.filter((name) => !has.includes(name))
  if (gained.length === 0) return unchanged(node)
  if (had.length === 0) return `${node} held nothing, and takes ${text(gained)}.`
  if (gone.length > 0)
    return `${text(gained)} covers ${text(gone)}: whoever wrote it had read what ${node} drops for it.`
  const why =
    has.length === 2
      ? "neither vector covers the other, for neither client had read the other's write"
      : "no vector covers another, for no client had read another's write"
  return `${node} keeps ${text(has)} as siblings: ${why}.`
}

function read({ after }: RaceStep, { config, outcomes: { lww } }: LwwDemo) {
  const all = config.replicas === 2 ? 'Both' : 'All'
  const answered = (mode: ConflictMode) => [...new Set(Object.values(after[mode]).flat())].sort()
  const lost = lww.writes.filter(({ fate }) => fate.kind === 'lost').map(({ name }) => name)
  const silence =
    lost.length === 0
      ? ''
      : ` Nobody is told that ${formatFullList(lost)} ${lost.length === 1 ? 'was' : 'were'} ever there.`
  const conflict = answered('vv').length < 2 ? '' : ' and that they are in conflict: a client can settle it'
  return {
    lww: `${all} answer ${formatFullList(answered('lww'))}.${silence}`,
    vv: `${all} answer ${formatFullList(answered('vv'))}${conflict}.`,
  }
}

function settled({ write, before }: Settle, demo: LwwDemo) {
  const isLost = demo.outcomes.lww.writes.some(({ fate }) => fate.kind === 'lost')
  return {
    lww: isLost ? 'There is nothing to settle: what is lost cannot be read.' : 'There is nothing to settle.',
    vv: vectorGot(write, before.vv[write.node] ?? [], demo),
  }
}

const unchanged = (node: string) => `Nothing changes at ${node}.`
const dating = (setting: RaceConfig) =>
  `A replica dates each write by its own clock${setting.skewMs === 0 ? '' : `; ${fastClockNode(setting)}'s is ${formatDuration(setting.skewMs)} ahead`}. Of two versions the one with the later date stays.`
const aboutTo = ({ outcomes: { lww } }: LwwDemo) =>
  `${formatFullList([...new Set(lww.writes.map(({ client }) => client))].sort())} will write "${raceKey}"`
const vectorRule =
  "Each write carries a vector: how many writes of each client went into it, itself counted. A version goes only if another's vector covers its own: is as large or larger for every client."
const cutOff = ({ after }: RaceStep) =>
  `${formatFullList(Object.keys(after.lww))} are replicas of one store. They cannot hear each other now, and each goes on answering its clients.`
const sameRequests = 'The same here: both stores get the same requests at the same times.'
const healed = {
  lww: 'The replicas gossip: each tells what it holds, with its date. The later date stays.',
  vv: 'The replicas gossip: each tells what it holds, with its vector. A version goes only if another one covers it.',
}
