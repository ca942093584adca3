import { isHeavyTraffic } from '../../rules/checks/network/heavy-traffic.ts'
import { isSelfFeeding } from '../../rules/checks/network/storms.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Check, Grader } from '../../rules/grader/grader.ts'
import type { SandboxRunOptions } from '../../runtime/sandbox/sandbox.ts'
import { defaultCaps, type Plan, type ResourceCaps } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { evaluateRun, hasHitLimit, isStormRule } from './evaluate.ts'
import { classifyRun } from './run-outcome.ts'

export type MaxCaps = Pick<ResourceCaps, 'messages' | 'events' | 'bytes' | 'timers' | 'logFlood'>

/** The most that one run may use: about a minute of CPU time and 1 GB. A plan's own caps are lower, to stop storms early. */
export const maxCaps: MaxCaps = {
  messages: 600_000,
  events: 2_500_000,
  bytes: 600_000_000,
  timers: 100_000,
  logFlood: 2_500_000,
}

const listCaps = (caps: MaxCaps) => Object.keys(caps) as (keyof MaxCaps)[]

/** As the maximum, these keep a variation of the plan from using more than the plan did. */
export const getPlanCaps = (plan: Plan): ResourceCaps => ({ ...defaultCaps, ...plan.caps })

/** Lowers any of a plan's caps that exceed the maximum. */
export function limitCaps(plan: Plan, max: MaxCaps): Plan {
  const excessive = listCaps(max).filter((cap) => getPlanCaps(plan)[cap] > max[cap])
  if (excessive.length === 0) return plan
  return { ...plan, caps: { ...plan.caps, ...Object.fromEntries(excessive.map((cap) => [cap, max[cap]])) } }
}

/** The caps for rerunning a failure without its cause. A shrunk storm's plan has too low a cap for a healthy run. */
export function getRerunCaps(plan: Plan, check: Check | undefined): MaxCaps {
  return check && isStormRule(check) ? maxCaps : getPlanCaps(plan)
}

/**
 * Lets a run that reaches one of its plan's caps go on from there, up to `max`, if its traffic is merely heavy and no
 * required check has failed yet. That depends only on the run itself, so timing can't affect it.
 */
export function superviseHeavyRuns(grader: Grader, max = maxCaps): SandboxRunOptions {
  const classify = (run: Run) => classifyRun(evaluateRun(grader, run))
  return {
    raiseCaps(soFar) {
      const caps = getPlanCaps(soFar.plan)
      const raiseTo = (limits: MaxCaps) => {
        const raised = listCaps(max).map(
          (cap) => [cap, Math.max(caps[cap], Math.min(limits[cap], max[cap]))] as const,
        )
        return raised.some(([cap, limit]) => limit > caps[cap])
          ? { ...caps, ...Object.fromEntries(raised) }
          : undefined
      }
      const run = new Run(soFar)
      // What may be a storm gets room for its bytes, but keeps the plan's cap on messages.
      const raised = raiseTo(isSelfFeeding(run) ? { ...caps, bytes: max.bytes } : max)
      const outcome = raised && classify(run)
      // Over budget, a little more room may still show whether the program is correct.
      if (outcome === 'over-budget') return raiseTo(defaultCaps)
      return outcome === 'inconclusive' ? raised : undefined
    },
    onSlowCall(soFar) {
      const run = new Run(soFar)
      if (!isHeavyTraffic(run)) return 'diagnose'
      // Large messages explain a slow handler. If the run has already failed, it's not worth waiting for.
      return classify(run) === 'inconclusive' ? 'wait' : 'stop'
    },
    // Whether a limit is fatal depends on the checks, so that's left to `getRunLimit`.
    isFatal: (trace: Trace) => trace.end.kind !== 'finished' && !hasHitLimit({ trace }),
  }
}
