import { HarnessFailure } from '../../common/harness-failure.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Attack, AttackAction, Challenge } from '../../rules/grader/challenge.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import { advancePlan, applyAction } from '../../rules/scenarios/live-plan.ts'
import { getReceiver, labelMessages } from '../../rules/scenarios/messages.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { sendRequest } from '../play/requests.ts'
import { type ChallengeVerdict, judgeChallenge } from './judge.ts'
import { addRecovery, completeRequest, countMoves, createChallengePlan, getRecoveryMs } from './rules.ts'

/** `simulate` runs one program. It should reject once the search is no longer wanted. */
export type ChallengeTarget = { grader: Grader; challenge: Challenge; simulate(plan: Plan): Promise<Trace> }

export function createSimulator(
  sandbox: ProgramRunner,
  bundle: Bundle,
  signal?: AbortSignal,
): ChallengeTarget['simulate'] {
  return async (plan) => {
    const [trace] = await runBundle(sandbox, bundle, [plan])
    signal?.throwIfAborted()
    return trace as Trace
  }
}

/** `plan` includes the recovery, as in a search's result. */
export type PlayedAttack = { plan: Plan; verdict: ChallengeVerdict }

export type ChallengeSearch =
  | { kind: 'found'; plan: Plan; par: number }
  /** This proves only that the attacks fail. Those that exceed our limits aren't counted. */
  | { kind: 'not-found'; attackCount: number }
  /** The program threw, hung or caused a message storm under an attack. */
  | { kind: 'stopped' }
  /** Too many of the attacks exceed our limits. */
  | { kind: 'inconclusive' }

type Win = { attack: Attack; plan: Plan }

/** A run takes seconds to reach a limit. */
const maxRunsAtLimit = 5

/** Tries the attacks on a program until one wins in a single move, and shrinks the winner that has the fewest moves. */
export async function searchChallenge(target: ChallengeTarget): Promise<ChallengeSearch> {
  const attacks = target.challenge.attacks(createChallengePlan(target.grader, target.challenge).nodes)
  let survived = 0
  const tooLarge: Attack[] = []
  let best: Win | undefined
  for (const attack of attacks) {
    if (tooLarge.length === maxRunsAtLimit) break
    if (tooLarge.some((other) => isAsLarge(attack, other))) continue
    const { plan, verdict } = await playAttack(target, attack)
    switch (verdict.kind) {
      case 'illegal':
        throw new HarnessFailure(`An attack breaks the rules of the challenge "${target.challenge.slug}".`)
      case 'survived':
        survived++
        break
      case 'stopped':
        if (best) return shrinkWin(target, best)
        if (!verdict.isOurLimit) return { kind: 'stopped' }
        tooLarge.push(attack)
        break
      case 'won':
        if (!best || verdict.moves < countMoves(best.plan)) best = { attack, plan }
        if (countMoves(best.plan) <= 1) return shrinkWin(target, best)
    }
  }
  if (best) return shrinkWin(target, best)
  return survived > attacks.length / 2
    ? { kind: 'not-found', attackCount: survived }
    : { kind: 'inconclusive' }
}

/** Removes each action that the attack still wins without. */
async function shrinkWin(target: ChallengeTarget, win: Win): Promise<ChallengeSearch> {
  // Waits make the solution easier to watch. Without a heal, partitions could overlap, which the learner's can't.
  const removable = win.attack.filter(({ kind }) => kind !== 'wait' && kind !== 'heal')
  let best = win
  for (const action of removable.toReversed()) {
    const attack = best.attack.filter((other) => other !== action)
    const { plan, verdict } = await playAttack(target, attack)
    if (verdict.kind === 'won' && verdict.moves <= countMoves(best.plan)) best = { attack, plan }
  }
  return { kind: 'found', plan: best.plan, par: countMoves(best.plan) }
}

function isAsLarge(attack: Attack, other: Attack): boolean {
  const measure = (actions: Attack, kind: AttackAction['kind']) =>
    actions
      .filter((action) => action.kind === kind)
      .reduce((total, action) => total + ('ms' in action ? action.ms : 1), 0)
  return (['send', 'wait'] as const).every((kind) => measure(attack, kind) >= measure(other, kind))
}

/** Plays an attack with the same actions that the playground offers, lets the cluster recover, and judges the run. */
export async function playAttack(target: ChallengeTarget, attack: Attack): Promise<PlayedAttack> {
  const { grader, challenge } = target
  let plan = createChallengePlan(grader, challenge)
  for (const action of attack) plan = await applyAttackAction(target, plan, action)
  return finishAttack(target, plan)
}

/** Lets the cluster recover from the plan's actions, and judges the run. */
export async function finishAttack(
  { grader, challenge, simulate }: ChallengeTarget,
  actions: Plan,
): Promise<PlayedAttack> {
  const plan = addRecovery(challenge, actions)
  return { plan, verdict: judgeChallenge(grader, challenge, await simulate(plan)) }
}

/**
 * Repeats a saved plan's requests and faults, which may be from another task. Another program numbers its messages
 * differently, so each drop takes the next message that would give the same node a new value. Returns undefined if
 * there's no such message.
 */
export async function replayAttack(target: ChallengeTarget, saved: Plan): Promise<PlayedAttack | undefined> {
  const start = createChallengePlan(target.grader, target.challenge)
  let plan = addRecovery(target.challenge, {
    ...start,
    until: saved.until,
    operations: [...start.operations, ...saved.operations.filter(({ isSetup }) => !isSetup)],
    faults: saved.faults.filter(({ kind }) => kind !== 'drop-message'),
  })
  for (const fault of saved.faults) {
    if (fault.kind !== 'drop-message') continue
    const drop = findNextDelivery(await target.simulate(plan), fault.at - 1, getReceiver(fault.message))
    if (drop === undefined) return undefined
    plan = { ...plan, faults: [...plan.faults, { kind: 'drop-message', ...drop }] }
  }
  return finishAttack(target, plan)
}

function applyAttackAction(target: ChallengeTarget, plan: Plan, action: AttackAction): Plan | Promise<Plan> {
  switch (action.kind) {
    case 'send':
      return sendRequest(
        target.grader,
        plan,
        action.node,
        completeRequest(target.grader, plan, action.node, action.request),
      )
    case 'wait':
      return advancePlan(plan, action.ms)
    case 'crash':
    case 'restart':
    case 'heal':
      return applyAction(plan, action)
    case 'partition':
      return applyAction(plan, { kind: 'partition', from: action.side })
    case 'skew':
      return applyAction(plan, { kind: 'clock-step', node: action.node, stepMs: action.ms })
    case 'drop':
      return dropNextDelivery(target, plan, action.to)
  }
}

/** Does nothing if no message would give `to`, or else any node, a new value. */
async function dropNextDelivery(
  { challenge, simulate }: ChallengeTarget,
  plan: Plan,
  to: string | undefined,
): Promise<Plan> {
  const drop = findNextDelivery(await simulate(advancePlan(plan, getRecoveryMs(challenge))), plan.until, to)
  if (drop === undefined) return plan
  const waited = advancePlan(plan, Math.max(0, drop.at - plan.until))
  return applyAction(waited, { kind: 'drop-message', message: drop.message })
}

/** Finds the message by its effect, so it works with any encoding. It's in flight at `at`. */
function findNextDelivery(trace: Trace, after: number, to: string | undefined) {
  const run = new Run(trace)
  const arrival = run
    .events('learn')
    .filter(({ node }) => node === (to ?? node))
    .map((learn) => run.triggerOf(learn).arrival)
    .find((delivery) => delivery && delivery.at > after && !isClient(delivery.src))
  const inFlight = arrival && labelMessages(trace, arrival.at).get(arrival.message)
  return inFlight && { message: inFlight.message, at: Math.floor(inFlight.sentAt) + 1 }
}
