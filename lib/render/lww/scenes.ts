import { formatDuration, formatFullList, formatTimestamp } from '../../common/format.ts'
import type { Cart } from '../../demos/lww/cart.ts'
import { fastClockNode, type RaceConfig } from '../../demos/lww/config.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import { findWriteOf, type RaceOutcome, type RaceWrite } from '../../demos/lww/outcome.ts'
import { findDroppedItems, type RaceScene } from '../../demos/lww/scenes.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { formatVector } from '../../simulator/protocol/version-vector.ts'

/** A short label for the scene, and an explanation of its effect under each strategy. */
export type RaceSceneDescription = { event: string } & { [mode in ConflictMode]: string }

/** The explanations describe our own stores, which are the only ones that the UI steps through. */
export function describeRaceScene(scene: RaceScene, demo: LwwDemo): RaceSceneDescription {
  switch (scene.kind) {
    case 'begin':
      return { event: describeStart(demo), lww: describeLwwRule(demo.config), vv: vectorRule }
    case 'partition':
      return {
        event: 'the network splits',
        lww: describePartition(scene),
        vv: 'In both stores, clients add the same items at the same times.',
      }
    case 'write': {
      const { client, name, node } = scene.write.lww
      return { event: `${client} adds ${name} at ${node}`, ...describeWrite(scene, demo) }
    }
    case 'heal':
      return {
        event: 'the partition heals',
        lww: 'The replicas gossip their carts and timestamps. The later timestamp wins.',
        vv: 'The replicas gossip their carts and vectors. A cart is dropped only if another dominates it.',
      }
    case 'gossip':
      return {
        event: `gossip reaches ${scene.node}`,
        lww: describeLwwMerge(scene, demo),
        vv: describeVectorMerge(scene, demo),
      }
    case 'read':
      return { event: 'clients read the cart', ...describeRead(scene, demo) }
    case 'resolve': {
      const { client, node } = scene.write
      return { event: `${client} writes the union at ${node}`, ...describeResolution(scene, demo) }
    }
    case 'end':
      return { event: 'the result', lww: '', vv: '' }
  }
}

type WriteScene = Extract<RaceScene, { kind: 'write' }>
type GossipScene = Extract<RaceScene, { kind: 'gossip' }>
type ResolveScene = Extract<RaceScene, { kind: 'resolve' }>

function describeWrite({ write: { lww, vv }, before }: WriteScene, { config, outcomes }: LwwDemo) {
  const isAhead = lww.localTime > lww.receivedAt
  const skew = isAhead ? `, ${formatDuration(config.skewMs)} ahead of the true time` : ''
  const read = formatFullList(lww.cart.slice(0, -1)) || 'an empty cart'
  return {
    lww:
      `${lww.client} reads ${read}, adds ${lww.name} and writes the cart back. ` +
      `${lww.node} acks, and stamps it ${formatTimestamp(lww.localTime)}${skew}.`,
    vv: describeVector(vv, before.vv[vv.node] ?? [], outcomes.vv),
  }
}

function describeVector({ client, vc = {} }: RaceWrite, read: Cart[], outcome: RaceOutcome) {
  const pronoun = read.length === 1 ? 'it' : 'them'
  return read.length === 0
    ? `No clock is used. The cart gets the vector ${formatVector(vc)}: it includes only this write by ${client}.`
    : `${client} had read ${formatVectors(read, outcome)}, ` +
        `so the new cart gets ${formatVector(vc)}, which dominates and replaces ${pronoun}.`
}

function formatVectors(carts: Cart[], outcome: RaceOutcome): string {
  return formatFullList(carts.map((cart) => formatVector(findWriteOf(outcome, cart)?.vc ?? {})))
}

function describeLwwMerge(scene: GossipScene, demo: LwwDemo): string {
  const { node, before, after } = scene
  const [loser, winner] = [before, after].map(({ lww }) => findWriteOf(demo.outcomes.lww, lww[node]?.[0]))
  if (winner === undefined) return describeNoChange(node)
  if (loser === undefined) return describeFirstCart(node)
  if (loser === winner) return `${node} keeps its cart, because it has seen no later timestamp.`
  const reason =
    loser.localTime === winner.localTime
      ? `both are stamped ${formatTimestamp(winner.localTime)}, and the larger node ID wins the tie`
      : `${formatTimestamp(winner.localTime)} is later than its ${formatTimestamp(loser.localTime)}`
  const lateByMs = loser.receivedAt - winner.receivedAt
  const skewNote = lateByMs > 0 ? ` The dropped cart was really ${formatDuration(lateByMs)} newer.` : ''
  const ackNote =
    findDroppedItems(demo, scene, 'lww').length > 0
      ? ` ${loser.client} got an ack and is never notified.`
      : ''
  return `${node} drops its cart: ${reason}.${skewNote}${ackNote}`
}

function describeVectorMerge({ node, before, after }: GossipScene, { outcomes: { vv } }: LwwDemo): string {
  const previous = before.vv[node] ?? []
  const current = after.vv[node] ?? []
  const added = current.filter((cart) => !previous.includes(cart))
  const dropped = previous.filter((cart) => !current.includes(cart))
  if (added.length === 0) return describeNoChange(node)
  if (previous.length === 0) return describeFirstCart(node)
  if (dropped.length > 0)
    return `${formatVectors(added, vv)} dominates ${formatVectors(dropped, vv)}, so the new cart replaces the siblings.`
  return `${node} keeps the carts as siblings. No vector dominates, because no writer had read another sibling.`
}

function describeRead({ after }: RaceScene, { outcomes }: LwwDemo) {
  const { lost } = outcomes.lww
  const lossNote =
    lost.length === 0
      ? ''
      : ` Nothing shows that ${formatFullList(lost)} ${lost.length === 1 ? 'was' : 'were'} ever there.`
  const hasSiblings = Object.values(after.vv).some((carts) => carts.length > 1)
  return {
    lww: `A read returns one cart.${lossNote}`,
    vv: hasSiblings
      ? 'A read returns the siblings, and the client takes their union.'
      : 'A read returns one cart.',
  }
}

function describeResolution({ write, before }: ResolveScene, { outcomes }: LwwDemo) {
  return {
    lww: "There are no siblings to merge, so this write doesn't happen here.",
    vv: describeVector(write, before.vv[write.node] ?? [], outcomes.vv),
  }
}

const describeFirstCart = (node: string) => `${node} was empty, and stores the cart.`
const describeNoChange = (node: string) => `Nothing changes at ${node}.`
const describeLwwRule = (config: RaceConfig) => {
  const skew =
    config.skewMs === 0 ? '' : `; ${fastClockNode(config)}'s is ${formatDuration(config.skewMs)} ahead`
  return `A replica stamps each write with its clock${skew}. The later timestamp wins.`
}
const describeStart = ({ outcomes: { lww } }: LwwDemo) =>
  `${formatFullList([...new Set(lww.writes.map(({ client }) => client))].sort())} will fill a cart`
const vectorRule =
  'Each write carries a vector that counts the writes it includes, per client. ' +
  'A version is dropped only if another vector dominates it: no count is lower, and one is higher.'
const describePartition = ({ after }: RaceScene) =>
  `${formatFullList(Object.keys(after.lww))} are replicas of one store. They are now partitioned, and each keeps serving its clients.`
