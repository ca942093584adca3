import { describe, expect, it } from 'vitest'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { defaultCaps } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createPlan } from '../../support/run.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness(2)
const chatter = await harness.bundle(`export default (node) => {
  node.on('ping', () => {})
  node.every(1, () => node.send(node.peers[0], { type: 'ping', at: node.now() }))
}`)
const createChat = (until: number, messages = defaultCaps.messages) =>
  createPlan({ nodes: ['n1', 'n2'], until, caps: { messages } })

describe('at a cap', () => {
  it('a run continues with higher caps, without starting over', async () => {
    const [stops, times] = [[] as number[], [] as number[]]
    const [raised] = (await runBundle(harness.sandbox, chatter, [createChat(2000, 2500)], {
      raiseCaps({ events }) {
        stops.push(events.filter(({ kind }) => kind === 'send').length)
        return defaultCaps
      },
      onProgress: (ms) => times.push(ms),
    })) as [Trace]
    expect(stops).toEqual([2501])
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    expect(raised.end.kind).toBe('finished')
    // The trace has the higher caps, so that a replay finishes too.
    expect(await runBundle(harness.sandbox, chatter, [raised.plan])).toEqual([raised])
  })

  it.each([
    ['no caps', undefined],
    ['the same cap', { ...defaultCaps, messages: 100 }],
  ])('a run ends if it gets %s', async (_, caps) => {
    const [trace] = await runBundle(harness.sandbox, chatter, [createChat(2000, 100)], {
      raiseCaps: () => caps,
    })
    expect(trace?.end).toMatchObject({ kind: 'capped', cap: 'messages', limit: 100 })
  })
})

it('heavy runs are abandoned only after a failure, however early they finish', async () => {
  // Each takes about 6 units of work per millisecond. The third is slow enough for the later ones to overtake it.
  const plans = [500, 10, 5000, 500, 10, 20_000].map((until) => createChat(until))
  const log: string[] = []
  await harness.sandbox.run(chatter, plans, ({ end }, index) => log.push(`${index} ${end.kind}`), {
    abandonment: {
      maxWork: 1000,
      isActive: () => log.length >= 3,
      onAbandon: (index) => log.push(`${index} abandoned`),
    },
  })
  expect(log).toEqual(['0 finished', '1 finished', '2 finished', '3 abandoned', '4 finished', '5 abandoned'])
})
