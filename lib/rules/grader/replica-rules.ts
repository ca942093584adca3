import type { Plan, PlanDraft, ReplicaRules } from '../../simulator/trace/plan.ts'
import type { FaultModel } from '../scenarios/fault-model.ts'
import type { Check, Grader } from './grader.ts'

/**
 * Copies the grader's replica model into each plan, with the deadlines of its scenario's required checks. A plan stays
 * with its trace, so every view of the run has these, and `teachesTopology`, without loading the grader.
 */
export function addReplicaRules(grader: Grader): Grader {
  const { checks, scenarios, problem, example, teachesTopology } = grader
  const annotate = (plan: PlanDraft, expects: ReplicaRules, replicas = grader.replicas): PlanDraft => ({
    ...plan,
    ...(plan.observe && replicas && { replicas, expects }),
    ...(teachesTopology && { teachesTopology }),
  })
  const addRules = (scenario: string, plan: PlanDraft) => {
    const applicable = checks.filter((check) => check.scenarios.includes(scenario))
    return annotate(plan, collectRules(applicable, plan))
  }
  return {
    ...grader,
    scenarios: scenarios.map((scenario) => ({
      ...scenario,
      plan: (rng, run) => ({
        ...(grader.isNetworkReliable && { startSpreadMs: 0 }),
        ...addRules(scenario.name, scenario.plan(rng, run)),
      }),
    })),
    ...(problem && {
      problem: {
        ...problem,
        plan: (rng) => annotate(problem.plan(rng), problem.expects ?? {}, problem.replicas),
      },
    }),
    ...(example && { example: { ...example, plan: () => annotate(example.plan(), example.expects ?? {}) } }),
  }
}

/** A plan file that was written by hand may leave out its task's model and deadline. */
export function addReplicaModel(plan: Plan, grader: Grader): Plan {
  const { replicas = grader.replicas, expects } = plan
  if (!plan.observe || !replicas) return plan
  return { ...plan, replicas, expects: { ...getPlaygroundRules(grader, plan), ...expects } }
}

/** The fault models under which the task requires replicas to converge. */
export function listConvergenceModels({ scenarios, checks, replicas }: Grader): FaultModel[] {
  // A membership model has its own deadlines.
  const hasDeadline = (scenario: string) =>
    replicas?.kind === 'membership' ||
    checks.some(
      (check) => !check.isStar && (check.deadlineMs || check.expects) && check.scenarios.includes(scenario),
    )
  return scenarios.flatMap(({ name, faultModel }) =>
    faultModel && (faultModel.valueDeadlineMs || hasDeadline(name)) ? faultModel : [],
  )
}

/** The deadline of most tasks. A playground never ends, so it needs one even if its task has none. */
const defaultDeadlineMs = 5000

/** The rules of all scenarios, except for latency limits, which assume their own scenario's network. */
export function getPlaygroundRules({ checks }: Grader, featured: PlanDraft): ReplicaRules {
  const { latency: _latency, convergesByEnd: _convergesByEnd, ...rules } = collectRules(checks, featured)
  return { convergeWithinMs: defaultDeadlineMs, ...rules }
}

function collectRules(checks: Check[], plan: PlanDraft): ReplicaRules {
  const rules: ReplicaRules = {}
  for (const { isStar, deadlineMs, expects } of checks) {
    if (isStar) continue
    if (deadlineMs !== undefined) rules.convergeWithinMs = Math.max(rules.convergeWithinMs ?? 0, deadlineMs)
    Object.assign(rules, typeof expects === 'function' ? expects(plan) : expects)
  }
  return rules
}
