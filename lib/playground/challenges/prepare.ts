import { join } from 'node:path'
import { formatFullList } from '../../common/format.ts'
import { HarnessFailure } from '../../common/harness-failure.ts'
import { UserError } from '../../common/user-error.ts'
import { solutionFile, solutionsFolder } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import type { Challenge } from '../../rules/grader/challenge.ts'
import { canReceive } from '../../rules/grader/execution.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { type ChallengeSearch, createSimulator, searchChallenge } from './search.ts'

/** A challenge, with a program against which a solution is known. */
export type PreparedChallenge = {
  spec: Challenge
  program: { kind: 'own' | 'solution' | 'example'; file: string }
  /** The build that was searched. Playing it, and not the file, keeps an edit from making the challenge impossible. */
  bundle: Bundle
  solution: Plan
  par: number
  /** Why our solution stands in for the learner's program. */
  ownResult?: FailedSearch | undefined
}

export type FailedSearch =
  | Exclude<ChallengeSearch, { kind: 'found' }>
  | { kind: 'build-error' }
  /** A Maelstrom node would reject the challenge's values, and so survive every attack. */
  | { kind: 'needs-strings' }
  /** The symptom appears without a fault, so the challenge's lesson wouldn't explain it. */
  | { kind: 'already-broken' }

/** The named challenge, or else the task's first. Throws a UserError if there's no such challenge. */
export function requireChallenge(
  task: Task,
  { challenges = [] }: Grader,
  slug: string | undefined,
): Challenge {
  const challenge = challenges.find((other) => other.slug === (slug ?? other.slug))
  if (challenge) return challenge
  if (challenges.length === 0) throw new UserError('no-challenge', `Task ${task.number} has no challenge.`)
  const known = formatFullList(challenges.map((other) => other.slug))
  throw new UserError(
    'no-challenge',
    `Task ${task.number} has no challenge named "${slug}". It has ${known}.`,
  )
}

/** The course's own program for a challenge. */
export function getChallengeProgram(task: Task, { program }: Challenge): string {
  return program === undefined ? solutionFile(task) : join(solutionsFolder(task), program)
}

type PrepareOptions = {
  task: Task
  grader: Grader
  ownFile: string | undefined
  sandbox: ProgramRunner
  signal?: AbortSignal
}

/** Searches the learner's program, and falls back on ours. Throws a HarnessFailure if that can't be broken either. */
export async function prepareChallenge(
  spec: Challenge,
  { task, grader, ownFile, sandbox, signal }: PrepareOptions,
): Promise<PreparedChallenge> {
  async function search(program: PreparedChallenge['program']): Promise<PreparedChallenge | FailedSearch> {
    const built = await bundleProgram(program.file)
    if (built.kind !== 'built') return { kind: 'build-error' }
    const { bundle } = built
    if (!canReceive(bundle, grader.contract, spec.requests)) return { kind: 'needs-strings' }
    const simulate = createSimulator(sandbox, bundle, signal)
    const result = await searchChallenge({ grader, challenge: spec, simulate })
    if (result.kind === 'found' && result.par === 0 && program.kind === 'own')
      return { kind: 'already-broken' }
    return result.kind === 'found'
      ? { spec, program, bundle, solution: result.plan, par: result.par }
      : result
  }

  const own = ownFile === undefined || spec.program ? undefined : await search({ kind: 'own', file: ownFile })
  if (own && 'spec' in own) return own
  const file = getChallengeProgram(task, spec)
  const ours = await search({ kind: spec.program ? 'example' : 'solution', file })
  if ('spec' in ours) return { ...ours, ownResult: own }
  throw new HarnessFailure(`No attack of the challenge "${spec.slug}" breaks ${file}.`)
}
