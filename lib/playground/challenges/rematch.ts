import { loadTrack } from '../../course/track/load.ts'
import { requireTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { canReceive } from '../../rules/grader/execution.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { ChallengeVerdict } from './judge.ts'
import { requireChallenge } from './prepare.ts'
import { getRecoveryMs } from './rules.ts'
import type { ChallengeId } from './saved-attacks.ts'
import { createSimulator, replayAttack } from './search.ts'

/** What the learner's winning attack on the earlier `task` does to this program. */
export type Rematch = { task: string; verdict: Extract<ChallengeVerdict, { kind: 'won' | 'survived' }> }

/**
 * Replays the learner's attack on the first challenge in `grader.answers` that they've won. Returns undefined if there's none,
 * or if it doesn't carry over to this program.
 */
export async function playRematch(
  grader: Grader,
  { bundle, sandbox }: { bundle: Bundle; sandbox: ProgramRunner },
  findAttack: (id: ChallengeId) => Promise<Plan | undefined>,
): Promise<Rematch | undefined> {
  const simulate = createSimulator(sandbox, bundle)
  for (const id of grader.answers ?? []) {
    const saved = await findAttack(id)
    if (saved === undefined) continue
    const task = requireTask(loadTrack(), id.task, '')
    const spec = requireChallenge(task, await loadGrader(findPackageRoot(), task), id.slug)
    if (!canReceive(bundle, grader.contract, spec.requests)) continue
    const challenge = {
      ...spec,
      // This task may have no topology, and may allow more time to recover.
      cluster: 'topology' in grader.contract ? spec.cluster : saved.nodes.length,
      recoveryMs: Math.max(...[spec, ...(grader.challenges ?? [])].map(getRecoveryMs)),
    }
    const { verdict } = (await replayAttack({ grader, challenge, simulate }, saved)) ?? {}
    if (verdict?.kind === 'won' || verdict?.kind === 'survived') return { task: id.task, verdict }
  }
  return undefined
}
