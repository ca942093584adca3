import { defaultSeed } from '../../course/track/default-seed.ts'
import { grade } from '../../grading/grade/grade.ts'
import type { GradeResult } from '../../grading/grade/result.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { createChallengePlan } from '../challenges/rules.ts'
import {
  type ChallengeSearch,
  type ChallengeTarget,
  createSimulator,
  finishAttack,
  type PlayedAttack,
  replayAttack,
  searchChallenge,
} from '../challenges/search.ts'
import type { Repair, RepairVerdict } from './open-repair.ts'
import { listRepairAttacks } from './repair-attacks.ts'

/** A stage that is absent hasn't finished yet. `replay` is the learner's attack that the copy did worst against. */
export type RepairResult =
  | { kind: 'build-error'; grading: GradeResult }
  | { kind: 'built'; bundle: Bundle; replay: PlayedAttack; grading?: GradeResult; search?: ChallengeSearch }

export type RepairOptions = {
  sandbox: ProgramRunner
  now(): number
  signal: AbortSignal
  /** Called after each stage but the last. */
  onProgress?(result: RepairResult): void
  pause?(): Promise<void>
}

/**
 * Replays the learner's attacks on their repair, grades it on its task so that doing nothing isn't a fix, and then searches
 * for a new attack. Records nothing.
 */
export async function checkRepair(
  { task, grader, spec, file, attacks }: Repair,
  { signal, onProgress, ...options }: RepairOptions,
): Promise<RepairResult> {
  const bundled = await bundleProgram(file)
  const runGrader = () => grade({ ...options, task, grader, file, bundled, seed: defaultSeed })
  if (bundled.kind !== 'built') return { kind: 'build-error', grading: await runGrader() }
  const { bundle } = bundled
  const target = { grader, challenge: spec, simulate: createSimulator(options.sandbox, bundle, signal) }
  const replay = await replayAttacks(target, attacks)
  const replayed = { kind: 'built', bundle, replay } as const
  onProgress?.(replayed)
  const graded = { ...replayed, grading: await runGrader() }
  signal.throwIfAborted()
  onProgress?.(graded)
  return { ...graded, search: await searchRepair(target) }
}

/** Any win rejects a repair, so the search doesn't go on to look for one with fewer moves. */
export function searchRepair(target: ChallengeTarget & { challenge: Repair['spec'] }) {
  const { grader, challenge } = target
  return searchChallenge(
    target,
    listRepairAttacks(challenge, createChallengePlan(grader, challenge)),
    Infinity,
  )
}

async function replayAttacks(target: ChallengeTarget, [first, ...others]: Repair['attacks']) {
  // Only a drop can fail to carry over. No challenge with a repair allows one, so such an attack is judged illegal.
  const play = async (attack: Plan) => (await replayAttack(target, attack)) ?? finishAttack(target, attack)
  let worst = await play(first)
  for (const attack of others) {
    if (breaksRepair(worst)) break
    const played = await play(attack)
    if (played.verdict.kind !== 'survived') worst = played
  }
  return worst
}

const breaksRepair = ({ verdict }: PlayedAttack) =>
  verdict.kind === 'stopped' ? !verdict.isOurLimit : verdict.kind !== 'survived'

export function judgeRepair(result: RepairResult): RepairVerdict {
  if (result.kind === 'build-error' || findBreakingAttack(result)) return 'broken'
  const graded = result.grading?.report.verdict ?? 'inconclusive'
  if (graded === 'inconclusive') return 'inconclusive'
  if (graded !== 'passed') return 'broken'
  return result.replay.verdict.kind === 'survived' && result.search?.kind === 'not-found'
    ? 'repaired'
    : 'inconclusive'
}

/** An attack that the repair didn't survive. The learner's own comes first. */
export function findBreakingAttack(result: RepairResult | undefined) {
  if (result?.kind !== 'built') return undefined
  const { bundle, replay, search } = result
  if (breaksRepair(replay)) return { author: 'yours', plan: replay.plan, bundle } as const
  return search && 'plan' in search ? ({ author: 'ours', plan: search.plan, bundle } as const) : undefined
}

/** Until the original flaw is known to be gone, a failed check's name or message could give away the fix. */
export function mayHaveFlaw(result: RepairResult | undefined): boolean {
  return result?.kind !== 'built' || result.search === undefined || findBreakingAttack(result) !== undefined
}
