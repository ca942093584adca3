import { listPlanValues } from '../../simulator/trace/integer-values.ts'
import { applyRule, type Rule, skip } from '../checks/finding.ts'
import { checkNoStorm } from '../checks/network/storm-loop.ts'
import type { Run } from '../checks/run.ts'
import { isAmbiguousValue } from '../scenarios/data.ts'
import type { Check, CheckMode, Grader } from './grader.ts'
import { isGeneratedPlan } from './planned-runs.ts'
import { addReplicaRules } from './replica-rules.ts'

/** A check applies to every scenario, unless `only` or `except` names some. */
export type CheckOptions = { only?: string[]; except?: string[]; modes?: CheckMode[] } & Pick<
  Check,
  'deadlineMs' | 'expects' | 'picture'
>

/** `judges` has no default, because a rule that finds no violation can't tell whether it had anything to examine. */
type OptionsWithSubject = CheckOptions & Required<Pick<Check, 'judges'>>

/** A check as its author writes it. `defineGrader` resolves its scenarios. */
export type CheckSpec = Omit<Check, 'scenarios' | 'modes'> & CheckOptions

/**
 * A requirement of the task. `name` is a sentence that includes the limit, and must be a heading in README.md. Checks
 * with the same ID are parts of one requirement, and are reported together.
 */
export function check(id: string, name: string, rule: Rule, options: OptionsWithSubject): CheckSpec {
  return { id, name, evaluate: (run) => applyRule(rule, run), ...options }
}

/** Like `check`, but it earns a star and never fails the task. */
export function star(id: string, name: string, rule: Rule, options: OptionsWithSubject): CheckSpec {
  return { ...check(id, name, rule, options), isStar: true }
}

/** A storm fails every task. It counts against the check that traffic stops or, in a task without one, against the protocol. */
function addStormRule(checks: CheckSpec[]): CheckSpec[] {
  const owner = checks.find(({ id }) => id === 'quiescence') ?? checks.find(({ id }) => id === 'protocol')
  if (owner === undefined) return checks
  return checks.toSpliced(checks.indexOf(owner) + 1, 0, {
    id: owner.id,
    name: owner.name,
    ...(owner.judges && { judges: owner.judges }),
    rule: 'Messages between nodes must not keep triggering each other in a loop.',
    evaluate: checkNoStorm,
    modes: ['storm', 'partial-runs'],
  })
}

/** Throws if the grader refers to a scenario that it doesn't have, because that check would silently never run. */
export function defineGrader(spec: Omit<Grader, 'checks'> & { checks: CheckSpec[] }): Grader {
  const names = spec.scenarios.map(({ name }) => name)
  const unknown = [
    spec.featuredScenario,
    ...(spec.debrief?.scenarios ?? []),
    ...spec.checks.flatMap(({ only = [], except = [] }) => [...only, ...except]),
  ].find((name) => !names.includes(name))
  if (unknown !== undefined)
    throw new Error(`Unknown scenario "${unknown}". The grader has ${names.join(', ')}.`)
  const unknownCheck = spec.example?.checks?.find((id) => !spec.checks.some((check) => check.id === id))
  if (unknownCheck !== undefined) throw new Error(`The example names an unknown check, "${unknownCheck}".`)
  const unlessAmbiguous = (evaluate: Check['evaluate']) => (run: Run) =>
    isGeneratedPlan(spec, run.plan) && listPlanValues(run.plan).some(isAmbiguousValue)
      ? skip("this run's values can't be told from other fields of a message")
      : evaluate(run)
  const checks = addStormRule(spec.checks).map(({ only, except = [], modes = [], ...rest }) => ({
    ...rest,
    ...(only && { namesScenarios: true }),
    ...(modes.includes('searches-messages') && { evaluate: unlessAmbiguous(rest.evaluate) }),
    scenarios: (only ?? names).filter((name) => !except.includes(name)),
    modes,
  }))
  const isNetworkReliable = !spec.scenarios.some(
    ({ faultModel }) => faultModel?.partitions || faultModel?.loss,
  )
  return addReplicaRules({ ...spec, checks, isNetworkReliable })
}
