import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { ObserverConfig, Plan, PlanDraft } from '../../simulator/trace/plan.ts'

/** Slightly longer than the client timeout. */
const perRequestMs = 6000

/** One client sends the script's requests to a single node, waiting for each reply. */
export function buildScriptPlan(
  script: { request: Body }[],
  protocol: { contract: Contract; observe?: ObserverConfig },
  overrides: Partial<Plan> = {},
): PlanDraft {
  return {
    nodes: ['n1'],
    ...('topology' in protocol.contract && { topology: { n1: [] } }),
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: script.map(({ request: body }) => ({ at: 0, client: 'c1', node: 'n1', body })),
    until: script.length * perRequestMs,
    ...protocol,
    ...overrides,
  }
}
