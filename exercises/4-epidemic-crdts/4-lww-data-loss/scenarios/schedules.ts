import type { ScheduleSpace } from '#checks'
import { buildVersionsPlan, VersionedWorkload } from '#scenarios'
import type { Body } from '#trace'
import { faultyNetwork, searchScenarioName } from '../../../shared-schedules.ts'
import { answeredWithinMs, settledWithinMs } from '../bounds.ts'

const written = (value: string, context = {}): Body => ({ type: 'vv_write', key: 'cart', value, context })

/** In mode vv: two blind writes, one by a client that has read the first, and one that covers all. */
export const schedules: ScheduleSpace = {
  scenario: searchScenarioName,
  network: faultyNetwork,
  requests: [
    written('milk'),
    written('bread'),
    written('oat milk', { c1: 1 }),
    written('tea', { c1: 1, c2: 1, c3: 1 }),
  ],
  inOrder: true,
  messages: 2,
  plan(nodes, requests, calmAt) {
    const story = new VersionedWorkload(nodes)
    story.operations.push(...requests.map((request, place) => ({ ...request, client: `c${place + 1}` })))
    const readAt = calmAt + answeredWithinMs + settledWithinMs
    for (const node of nodes) story.read(readAt, node, 'cart')
    return buildVersionsPlan(story, { until: readAt + 100 })
  },
  settleMs: settledWithinMs,
  replyWithinMs: answeredWithinMs,
}
