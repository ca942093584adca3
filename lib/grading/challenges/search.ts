import { isClient } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'
import type { Attack, AttackStep, Challenge } from '../grader/challenge.ts'
import type { Grader } from '../grader/grader.ts'
import { labelMessages } from '../playground/messages.ts'
import { sendRequest } from '../playground/requests.ts'
import { advancePlan, applyAction } from '../scenarios/live-plan.ts'
import { type ChallengeVerdict, judgeChallenge } from './judge.ts'
import { addRecovery, completeRequest, countMoves, createChallengePlan, getRecoveryMs } from './rules.ts'

/** `simulate` runs one program. It should reject once the search is no longer wanted. */
export type ChallengeTarget = { grader: Grader; challenge: Challenge; simulate(plan: Plan): Promise<Trace> }

export type ChallengeSearch =
  /** `plan` includes the recovery. */
  | { kind: 'found'; plan: Plan; par: number }
  /** This proves only that the challenge's own attacks fail. */
  | { kind: 'not-found'; attempts: number }
  /** The program threw, hung or hit a limit under an attack. */
  | { kind: 'stopped' }

/** Tries the challenge's attacks on a program, and shrinks the winner that has the fewest moves. */
export async function searchChallenge(target: ChallengeTarget): Promise<ChallengeSearch> {
  const { grader, challenge } = target
  const attacks = challenge.attacks(createChallengePlan(grader, challenge).nodes)
  let best: { attack: Attack; plan: Plan } | undefined
  for (const attack of attacks) {
    const { plan, verdict } = await playAttack(target, attack)
    // Each run of a program that hangs takes seconds.
    if (verdict.kind === 'stopped' && !best) return { kind: 'stopped' }
    if (verdict.kind === 'won' && (!best || verdict.moves < countMoves(best.plan))) best = { attack, plan }
    if (best && (countMoves(best.plan) <= 1 || verdict.kind === 'stopped')) break
  }
  if (best === undefined) return { kind: 'not-found', attempts: attacks.length }
  // Waits cost nothing, and they make the solution easier to watch.
  for (const step of best.attack.filter(({ kind }) => kind !== 'wait').toReversed()) {
    const attack: Attack = best.attack.filter((other) => other !== step)
    const { plan, verdict } = await playAttack(target, attack)
    if (verdict.kind === 'won' && verdict.moves <= countMoves(best.plan)) best = { attack, plan }
  }
  return { kind: 'found', plan: best.plan, par: countMoves(best.plan) }
}

/** Plays an attack with the same actions that the playground offers, lets the cluster recover, and judges the run. */
export async function playAttack(
  target: ChallengeTarget,
  attack: Attack,
): Promise<{ plan: Plan; verdict: ChallengeVerdict }> {
  const { grader, challenge, simulate } = target
  let plan = createChallengePlan(grader, challenge)
  for (const step of attack) plan = await applyStep(target, plan, step)
  plan = addRecovery(challenge, plan)
  return { plan, verdict: judgeChallenge(grader, challenge, await simulate(plan)) }
}

function applyStep(target: ChallengeTarget, plan: Plan, step: AttackStep): Plan | Promise<Plan> {
  switch (step.kind) {
    case 'send':
      return sendRequest(
        target.grader,
        plan,
        step.node,
        completeRequest(target.grader, plan, step.node, step.request),
      )
    case 'wait':
      return advancePlan(plan, step.ms)
    case 'crash':
    case 'restart':
    case 'heal':
      return applyAction(plan, step)
    case 'partition':
      return applyAction(plan, { kind: 'partition', from: step.side })
    case 'skew':
      return applyAction(plan, { kind: 'clock-step', node: step.node, stepMs: step.ms })
    case 'drop':
      return dropNextDelivery(target, plan, step.to)
  }
}

/** Finds the message by its effect, so it works with any encoding. Does nothing if no message would have one. */
async function dropNextDelivery(
  { challenge, simulate }: ChallengeTarget,
  plan: Plan,
  to: string | undefined,
): Promise<Plan> {
  const run = new Run(await simulate(advancePlan(plan, getRecoveryMs(challenge))))
  const arrival = run
    .events('learn')
    .filter(({ node }) => node === (to ?? node))
    .map((learn) => run.triggerOf(learn).arrival)
    .find((delivery) => delivery && delivery.at > plan.until && !isClient(delivery.src))
  const inFlight = arrival && labelMessages(run.trace, arrival.at).get(arrival.message)
  if (inFlight === undefined) return plan
  const waited = advancePlan(plan, Math.max(0, Math.floor(inFlight.sentAt) + 1 - plan.until))
  return applyAction(waited, { kind: 'drop-message', message: inFlight.message })
}
