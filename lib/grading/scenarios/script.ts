import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { ObserverConfig, Plan, PlanDraft } from '../../simulator/trace/plan.ts'

/** A client's patience and a little more, for each request. */
const perRequestMs = 6000

/** One node and one client, which makes the script's requests one after another, each when the last was answered. */
export function buildScriptPlan(
  script: { request: Body }[],
  shared: { contract: Contract; observe?: ObserverConfig },
  more: Partial<Plan> = {},
): PlanDraft {
  return {
    nodes: ['n1'],
    topology: { n1: [] },
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: script.map(({ request: body }) => ({ at: 0, client: 'c1', node: 'n1', body })),
    until: script.length * perRequestMs,
    ...shared,
    ...more,
  }
}
