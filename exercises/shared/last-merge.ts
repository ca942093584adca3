import { type ClientRequest, nodeIds, pickInTurn, replicaDefaults, type Scenario } from '#scenarios'
import type { Body, PlanDraft } from '#trace'

/** If no read can show the change that `merge` makes, `probe` is an update whose effect at n2 depends on that change. */
type Trial = { merge: Body; probe?: Body }

/** Late enough for even slow rounds to have taken the initial state to n2 and back, and gone quiet. */
const mergeAt = 10_000

/**
 * Exposes a flag, a version or a digest that overlooks one kind of change. Each trial gets its own run, because any other
 * update would take the overlooked one along.
 */
export const lastMergeScenario = (
  buildPlan: (setup: { nodes: string[]; requests: ClientRequest[] }) => PlanDraft,
  initial: Body,
  trials: Trial[],
): Scenario => ({
  name: 'last-merge',
  title:
    'Two replicas converge. Then a client merges a change into one, and no other update follows for 5 s.',
  seeds: trials.length,
  plan(_, run) {
    const { merge, probe } = pickInTurn(run.index, trials)
    const requests = [
      { at: 100, node: 'n1', body: initial },
      { at: mergeAt, node: 'n1', body: merge },
    ]
    if (probe) requests.push({ at: mergeAt + replicaDefaults.settleMs, node: 'n2', body: probe })
    return buildPlan({ nodes: nodeIds(2), requests })
  },
})
