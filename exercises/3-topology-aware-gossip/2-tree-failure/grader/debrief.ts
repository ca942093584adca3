import { type DebriefSpec, format, listWrittenValues, meanBy, measureLatency, type Run } from '#checks'
import { getReportedNeighbors } from '#gossip'
import { nodeIds, partition, partitionInHalf, type Rng } from '#scenarios'
import { isToOtherNode, type SentMessage, type Value } from '#trace'
import { findDirectSends, findNeedlessSends, findSends, listAcks, listReceivers } from './checks.ts'
import { planFailure } from './scenarios.ts'

export const debrief: DebriefSpec = {
  scenarios: ['crash'],
  async measure({ getGradedRuns, run }) {
    const spreads = getGradedRuns('crash').flatMap(measureSpreads)
    const { ms, needless } = summarize(spreads.filter(({ crashed }) => crashed !== 'none'))
    const missing = (await run(planPartition)).replicas.nodesMissing(42)
    const waste =
      needless === 0
        ? 'Your fallback sent a value only to nodes that lacked it.'
        : `Your fallback resent a value to up to ${format.count(needless, 'node')} that had it.`
    const cost = describeCost(getGradedRuns('crash'))
    return {
      summary: `After a crash, new values reached every live node within ${format.duration(ms)}. ${waste} ${cost}`,
      table: {
        columns: [
          { heading: 'crashed node' },
          { heading: 'slowest delivery', unit: 'ms' },
          { heading: 'direct sends/value' },
          { heading: 'max needless recipients' },
        ],
        rows: ['none', 'a leaf', 'an inner node'].flatMap((crashed) => {
          const group = spreads.filter((spread) => spread.crashed === crashed)
          const row = summarize(group)
          return group.length === 0 ? [] : [[crashed, row.ms, row.direct, row.needless]]
        }),
      },
      ...(missing.length > 0 && { whyPassStands: 'grading has no partitions, unlike the run below' }),
      method: '10 runs on 10 nodes. A different node crashes in each.',
      limitation:
        missing.length > 0
          ? 'the network can lose the fallback too. ' +
            `Three seconds after a short partition healed, ${missing.length} of 10 nodes still lacked a value.`
          : 'a fallback needs a live node that is still waiting for an ack. ' +
            'Here the origin always stayed up, but a real cluster can lose any node.',
    }
  },
}

function describeCost(runs: Run[]): string {
  const costs = runs.map(measureFaultFreeCost)
  const average = (field: 'copies' | 'acks') => format.metric(meanBy(costs, (cost) => cost[field]))
  const fanIn = Math.max(...costs.map(({ fanIn }) => fanIn))
  const load = runs.some(({ nodes }) => fanIn === nodes.length - 1)
    ? `One node got acks from all ${fanIn} peers. In a large cluster, that would overwhelm it (ack implosion).`
    : `No node got acks from more than ${format.count(fanIn, 'peer')}.`
  return `Before the crash, a value cost ${average('copies')} copies and ${average('acks')} acks. ${load}`
}

/** Counts the first value's messages until the crash. `fanIn` is the most peers that acked it to one node. */
function measureFaultFreeCost(run: Run) {
  const value = run.requests('broadcast')[0]?.request.message as Value
  const crashedAt = run.events('crash')[0]?.at ?? run.endsAt
  const counts = (sent: SentMessage) => isToOtherNode(sent) && sent.event.at < crashedAt
  const acks = listAcks(run, value).filter(counts)
  const countSenders = (node: string) =>
    new Set(acks.flatMap(({ event }) => (event.dest === node ? event.src : []))).size
  return {
    copies: findSends(run, value).filter(counts).length,
    acks: acks.length,
    fanIn: Math.max(...run.nodes.map(countSenders)),
  }
}

/** The first value spreads before the crash. A value that is in flight during the crash counts only for needless resends. */
function measureSpreads(run: Run) {
  const [crash] = run.events('crash')
  if (crash === undefined) return []
  const position = getReportedNeighbors(run).get(crash.node)?.length === 1 ? 'a leaf' : 'an inner node'
  const values = [...run.replicas.stored]
  return listWrittenValues(run).flatMap(({ value, requestedAt }, index) => {
    const reached = [...run.replicas.learned(value).keys()]
    if (reached.length === 0 || (index > 0 && requestedAt < crash.at)) return []
    const counts = ({ event }: SentMessage) => (index === 0 ? event.at < crash.at : event.at >= crash.at)
    const countNeedless = (other: Value) => listReceivers(findNeedlessSends(run, other).filter(counts)).length
    return {
      crashed: index === 0 ? 'none' : position,
      ms: measureLatency(run, { value, requestedAt }, { nodes: reached }),
      direct: findDirectSends(run, value).filter(counts).length,
      needless: Math.max(...values.map(countNeedless)),
    }
  })
}

function summarize(spreads: ReturnType<typeof measureSpreads>) {
  return {
    ms: Math.max(...spreads.map(({ ms }) => ms)),
    direct: meanBy(spreads, ({ direct }) => direct),
    needless: Math.max(...spreads.map(({ needless }) => needless)),
  }
}

function planPartition(rng: Rng) {
  const faults = [partition('halves', 1100, 3100, partitionInHalf(nodeIds(10)))]
  return planFailure(rng, nodeIds(10), { broadcasts: [[1100, 'n1', 42]], faults, settleMs: 4900 })
}
