import type { Plan } from '../../simulator/trace/plan.ts'
import { createSetupRequests, shortenTimestamps } from './setup.ts'

/**
 * Gives an attack from an earlier release the cluster that its challenge has now, and returns any other plan as it is.
 * It adds only what a release left out, so the challenge's rules still reject an edited cluster.
 */
export function upgradeAttack(task: string, saved: Plan): Plan {
  if (!saved.scenario.startsWith('challenge-')) return saved
  // Up to 2.3.0, an attack on a store had no epoch.
  const plan = shortenTimestamps(saved)
  if (task !== '3.1' || plan.operations.some(({ isSetup }) => isSetup)) return plan
  // Up to 3.1.0, task 3.1's challenge didn't start with `tree_info`.
  const setup = createSetupRequests(plan.nodes, [{ type: 'tree_info' }])
  return { ...plan, operations: [...setup, ...plan.operations] }
}

/** 1.0.0 left the time of the win out of an attack's file name. Such a win is older than any other. */
export function upgradeAttackName(name: string): string {
  return name.replace(/-yours\.plan\.json$/, '-yours_0.plan.json')
}
