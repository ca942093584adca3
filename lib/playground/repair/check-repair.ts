import { defaultSeed } from '../../course/track/default-seed.ts'
import { grade } from '../../grading/grade/grade.ts'
import type { GradeResult } from '../../grading/grade/result.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { createChallengePlan } from '../challenges/rules.ts'
import {
  type ChallengeSearch,
  createSimulator,
  finishAttack,
  type PlayedAttack,
  replayAttack,
  searchChallenge,
} from '../challenges/search.ts'
import type { Repair } from './open-repair.ts'
import { drawAttacks } from './random-attacks.ts'

const randomAttacks = 150

/** A step that is absent hasn't finished yet. */
export type RepairResult =
  | { kind: 'build-error'; grading: GradeResult }
  | { kind: 'built'; bundle: Bundle; replay: PlayedAttack; grading?: GradeResult; search?: ChallengeSearch }

export type RepairOptions = {
  sandbox: ProgramRunner
  now(): number
  signal: AbortSignal
  /** Called after each step but the last. */
  onProgress?(result: RepairResult): void
  pause?(): Promise<void>
}

/**
 * Replays the learner's attack on their repair, grades it on its task so that doing nothing isn't a fix, and then searches
 * for a new attack. Records nothing.
 */
export async function checkRepair(
  { task, grader, spec, file, attack }: Repair,
  { signal, onProgress, ...options }: RepairOptions,
): Promise<RepairResult> {
  const bundled = await bundleProgram(file)
  const runGrader = () => grade({ ...options, task, grader, file, bundled, seed: defaultSeed })
  if (bundled.kind !== 'built') return { kind: 'build-error', grading: await runGrader() }
  const { bundle } = bundled
  const target = { grader, challenge: spec, simulate: createSimulator(options.sandbox, bundle, signal) }
  // Only a drop can fail to carry over. No challenge with a repair allows one, so such an attack is judged illegal.
  const replay = (await replayAttack(target, attack)) ?? (await finishAttack(target, attack))
  const replayed = { kind: 'built', bundle, replay } as const
  onProgress?.(replayed)
  const graded = { ...replayed, grading: await runGrader() }
  signal.throwIfAborted()
  onProgress?.(graded)
  const { nodes } = createChallengePlan(grader, spec)
  const attacks = [
    ...spec.attacks(nodes),
    ...spec.repair.attacks(nodes),
    ...drawAttacks(spec, nodes, randomAttacks),
  ]
  return {
    ...graded,
    search: await searchChallenge(target, attacks),
  }
}

export function isRepaired(result: RepairResult | undefined): boolean {
  return (
    result?.kind === 'built' &&
    result.replay.verdict.kind === 'survived' &&
    result.grading?.report.verdict === 'passed' &&
    result.search?.kind === 'not-found'
  )
}

/** An attack that the repair didn't survive. The learner's own comes first. */
export function findBreakingAttack(result: RepairResult | undefined) {
  if (result?.kind !== 'built') return undefined
  const { bundle, replay, search } = result
  if (replay.verdict.kind !== 'survived') return { author: 'yours', plan: replay.plan, bundle } as const
  return search && search.kind !== 'not-found'
    ? ({ author: 'ours', plan: search.plan, bundle } as const)
    : undefined
}
