import type { ScheduleSpace } from '#checks'
import { buildVersionsPlan, VersionedWorkload } from '#scenarios'
import type { Body } from '#trace'
import { faultyNetwork, searchScenarioName } from '../../../shared-schedules.ts'
import { convergeWithinMs, replyWithinMs } from '../bounds.ts'

const write = (value: string, context = {}): Body => ({ type: 'vv_write', key: 'cart', value, context })

/** In vv mode: two blind writes, one that dominates the first, and one that dominates all three. */
export const schedules: ScheduleSpace = {
  scenario: searchScenarioName,
  network: faultyNetwork,
  requests: [
    write('milk'),
    write('bread'),
    write('oat milk', { c1: 1 }),
    write('tea', { c1: 1, c2: 1, c3: 1 }),
  ],
  inOrder: true,
  maxMessagesPerLink: 2,
  plan(nodes, requests, faultsEndAt) {
    const workload = new VersionedWorkload(nodes)
    workload.operations.push(...requests.map((request, index) => ({ ...request, client: `c${index + 1}` })))
    const readAt = faultsEndAt + replyWithinMs + convergeWithinMs
    for (const node of nodes) workload.read(readAt, node, 'cart')
    return buildVersionsPlan(workload, { until: readAt + 100 })
  },
  settleMs: convergeWithinMs,
  replyWithinMs,
}
