import { type DebriefSpec, format, measureTrafficRate, type Run, ungradedRuns } from '#checks'
import { nodeIds, type Rng } from '#scenarios'
import { convergeWithinMs } from './model.ts'
import { drawWrites, earlierDeadlineMs, planWrites } from './scenarios.ts'

const nodes = nodeIds(2)
const storeSizes = [10, 100, 1000]
const windowMs = 5000
/** The time allowed for filling the store. Even 1,000 writes have arrived by then. */
const fillMs = 1000

/** The store grows in stages. Each has time to converge, an idle window, and a window with one write per second. */
function planStages(rng: Rng, settleMs: number) {
  const writes = storeSizes.flatMap((size, stage) => {
    const known = storeSizes[stage - 1] ?? 0
    const busyAt = getIdleStart(stage, settleMs) + windowMs
    const overwrites = drawWrites(rng, windowMs / 1000, 0, nodes).map((write) => ({
      ...write,
      at: busyAt + 1000 * write.at,
    }))
    return [...drawWrites(rng, size - known, getStageStart(stage, settleMs), nodes, known + 1), ...overwrites]
  })
  const until = getStageStart(storeSizes.length, settleMs)
  return planWrites(writes, { nodes, until, caps: { bytes: 200_000_000 } }, ['k1'])
}

const getStageStart = (stage: number, settleMs: number) => 100 + stage * (fillMs + settleMs + 2 * windowMs)
const getIdleStart = (stage: number, settleMs: number) => getStageStart(stage, settleMs) + fillMs + settleMs

function measureStages(run: Run, settleMs: number) {
  return storeSizes.map((_, stage) => {
    const measure = (from: number) => Math.round(measureTrafficRate(run, from, from + windowMs).bytes)
    const idleAt = getIdleStart(stage, settleMs)
    return { idle: measure(idleAt), busy: measure(idleAt + windowMs) }
  })
}

export const debrief: DebriefSpec = {
  async measure({ run, runEarlier }) {
    const [own, earlier] = await Promise.all([
      run((rng) => planStages(rng, convergeWithinMs)),
      runEarlier('4.3', (rng) => {
        const { maxPacketBytes: _, ...unlimited } = planStages(rng, earlierDeadlineMs)
        return unlimited
      }),
    ])
    const ours = measureStages(own, convergeWithinMs)
    const theirs = measureStages(earlier.run, earlierDeadlineMs)
    const { label } = earlier
    const ownIdleRate = format.bytes(ours.at(-1)?.idle ?? 0)
    const earlierIdleRate = format.bytes(theirs.at(-1)?.idle ?? 0)
    return {
      summary:
        `With 1,000 keys, each of your idle nodes sent ${ownIdleRate}/s. ` +
        `Each node of ${label}, which had no packet limit, sent ${earlierIdleRate}/s.`,
      table: {
        columns: [
          { heading: 'keys' },
          ...['idle, 5.6', `idle, ${label}`, 'writing, 5.6', `writing, ${label}`].map((heading) => ({
            heading,
            unit: 'bytes' as const,
          })),
        ],
        rows: storeSizes.map((size, stage) => [
          size,
          ...(['idle', 'busy'] as const).flatMap((load) =>
            [ours, theirs].map((rates) => rates[stage]?.[load] ?? 0),
          ),
        ]),
      },
      ...((ours.at(-1)?.idle ?? 0) > 2 * (ours[0]?.idle ?? 0) && ungradedRuns),
      method: `Bytes/s per node, on 2 nodes for ${format.time(windowMs)}. "Writing" is one write per second.`,
      limitation:
        'here, a node crashes only after its writes have spread. ' +
        'An earlier crash can lose an acknowledged write. ' +
        'In some designs, replicas then disagree for good.',
    }
  },
}
