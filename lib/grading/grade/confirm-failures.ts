import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { TimedTrace, Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { diagnose, evaluateRun, isRequiredFailure, type RunEvaluation } from './evaluate.ts'
import type { Grader } from './grader.ts'

/** Runs plans side by side, in real time. */
export type RunPlansInRealTime = (plans: Plan[]) => Promise<TimedTrace[]>

/** Half of the shortest time that a task allows for an answer: a longer delay may be why a check failed. */
const busyMs = 50
const mostTries = 4
/** After so many runs without a verdict, it's the machine and not the run. */
const mostUndecided = 3
/** So many programs run at a time, unless one run needs more. */
const mostNodes = 12

/**
 * A trace for each plan, in order, up to the first that proves the program wrong. A right program can fail a run in real
 * time by bad luck, so a run that fails is repeated by itself. It counts once the same check has failed twice, and at
 * least once where delays don't explain it. A run that neither counts nor holds is left out, since a later one may still
 * prove the program wrong; if none does, a UserError is thrown.
 */
export async function* runAndConfirmFailures(
  grader: Grader,
  plans: Plan[],
  run: RunPlansInRealTime,
): AsyncGenerator<Trace> {
  const undecided: UserError[] = []
  for (const group of together(plans)) {
    const firsts = await run(group)
    for (const [place, plan] of group.entries()) {
      const again = async () => (await run([plan]))[0] as TimedTrace
      const outcome = await confirmed(grader, firsts[place] as TimedTrace, again)
      switch (outcome.kind) {
        case 'holds':
          yield outcome.trace
          break
        case 'fails':
          yield outcome.trace
          return
        case 'undecided':
          if (undecided.push(outcome.error) === mostUndecided) throw undecided[0]
      }
    }
  }
  if (undecided.length > 0) throw undecided[0]
}

type Outcome = { kind: 'holds' | 'fails'; trace: Trace } | { kind: 'undecided'; error: UserError }

/** A run that failed these checks. */
type Try = TimedTrace & { judgement: RunEvaluation; failed: string[] }

async function confirmed(
  grader: Grader,
  first: TimedTrace,
  again: () => Promise<TimedTrace>,
): Promise<Outcome> {
  const tries: Try[] = []
  for (let timed = first; ; timed = await again()) {
    const { trace } = timed
    // A crash, a line that is no message and a storm are the program's own doing.
    if (trace.end.kind !== 'finished') return { kind: 'fails', trace }
    const judgement = evaluateRun(grader, { trace, index: indexTrace(trace) })
    const failures = judgement.findings.filter(isRequiredFailure)
    if (failures.length === 0) return { kind: 'holds', trace }
    tries.push({ ...timed, judgement, failed: failures.map(({ check }) => check.id) })
    const proof = proofAmong(tries, grader)
    if (proof !== undefined) return { kind: 'fails', trace: proof.trace }
    if (tries.length === mostTries) {
      const lateMs = Math.round(Math.max(...tries.map((one) => one.lateMs.max)))
      const [seen = ''] = failures.flatMap(({ finding }) => (finding.kind === 'fails' ? finding.message : []))
      return {
        kind: 'undecided',
        error: new UserError('too-busy', tooBusy(trace.plan.scenario, seen, lateMs), 3),
      }
    }
  }
}

function proofAmong(tries: Try[], grader: Grader): Try | undefined {
  return tries.findLast(({ trace, lateMs, judgement, failed }) => {
    const times = Math.max(...failed.map((id) => tries.filter((one) => one.failed.includes(id)).length))
    if (times < 2) return false
    const slacks = judgement.findings.filter(isRequiredFailure).map(({ check }) => check.slackMs ?? busyMs)
    if (lateMs.max <= Math.min(...slacks)) return true
    const isPrompt = judgement.run.index.operations.every(
      ({ invokedAt, reply }) => reply !== undefined && reply.at - invokedAt <= 2 * busyMs,
    )
    // With every answer on time, delays explain neither a lone node's failure nor a known mistake in a run that always fails.
    const isKnown = () => times === mostTries && diagnose(grader, [judgement]).length > 0
    return isPrompt && (trace.plan.nodes.length === 1 || isKnown())
  })
}

/** The plans in order, in groups that run at a time. */
function together(plans: Plan[]): Plan[][] {
  const groups: Plan[][] = []
  let nodes = Number.POSITIVE_INFINITY
  for (const plan of plans) {
    nodes += plan.nodes.length
    if (nodes > mostNodes) {
      groups.push([])
      nodes = plan.nodes.length
    }
    groups.at(-1)?.push(plan)
  }
  return groups
}

const tooBusy = (scenario: string, seen: string, lateMs: number) =>
  `No verdict: the scenario ${scenario} failed ${mostTries} times, but this machine was busy and ran up to ${lateMs} ms late. Grade again when it has less to do; if nothing else was running, your nodes send more than it can keep up with. Last seen: ${seen}`
