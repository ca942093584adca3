import { describePicture } from '../../analysis/explain/tally.ts'
import type { Explanation } from '../../report/explanation.ts'
import { toFailureDetails } from '../../report/failure-details.ts'
import type { CheckResult } from '../../report/report.ts'
import { addContextSteps } from '../../rules/checks/context-steps.ts'
import { applyRule } from '../../rules/checks/finding.ts'
import { isStorm } from '../../rules/checks/network/storms.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Challenge } from '../../rules/grader/challenge.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { PlanReplay } from '../play/replay-plan.ts'
import { type BrokenRule, countMoves, findBrokenRule } from './rules.ts'

export type ChallengeVerdict =
  /** `symptom` is the goal, as a failed check that the viewer can show. */
  | { kind: 'won'; moves: number; symptom: CheckResult }
  | { kind: 'survived'; reason: string }
  | { kind: 'illegal'; rule: BrokenRule }
  /** The program threw or hit a limit, so there's no telling whether it would have recovered. */
  | { kind: 'stopped'; isOurLimit: boolean }

/** `challenge` is set if the plan was saved in one, and the program builds. A win has an `explanation`. */
export type JudgedReplay = PlanReplay & {
  challenge?: { spec: Challenge; verdict: ChallengeVerdict }
  explanation?: Explanation | undefined
}

function isOurLimit(trace: Trace): boolean {
  const { end } = trace
  const isLoop = end.kind === 'capped' && ['send-loop', 'log-loop'].includes(end.cap)
  if (isLoop) return false
  return (end.kind === 'capped' || end.kind === 'out-of-memory') && !isStorm(new Run(trace))
}

/** Judges a run whose plan includes the recovery; see `addRecovery`. */
export function judgeChallenge(grader: Grader, challenge: Challenge, trace: Trace): ChallengeVerdict {
  const rule = findBrokenRule(grader, challenge, trace.plan)
  if (rule) return { kind: 'illegal', rule }
  if (trace.end.kind !== 'finished') return { kind: 'stopped', isOurLimit: isOurLimit(trace) }
  const run = new Run(trace)
  // An unreadable replica looks empty, which would pass for a lost value.
  const [unreadable] = run.events('unreadable')
  if (unreadable)
    return {
      kind: 'survived',
      reason: `The state of ${unreadable.node} couldn't be read: ${unreadable.detail}.`,
    }
  const finding = applyRule(challenge.evaluate, run)
  switch (finding.kind) {
    case 'holds':
      return { kind: 'survived', reason: "The run doesn't show the symptom." }
    case 'skipped':
      return { kind: 'survived', reason: finding.skipReason }
    case 'fails': {
      const { slug: id, picture } = challenge
      const symptom: CheckResult = {
        id,
        name: finding.message,
        status: 'failed',
        required: true,
        ...describePicture(picture, finding),
        ...toFailureDetails(addContextSteps(run, finding)),
      }
      return { kind: 'won', moves: countMoves(trace.plan), symptom }
    }
  }
}
