import { cite, type Mistake } from '#checks'
import { getReads } from '../checks/reads.ts'
import { formatVersions } from '../checks/writes.ts'
import { findConflicts, findFailingTransition } from './failure.ts'

export const overwritesSiblings: Mistake = {
  slug: 'overwrites-siblings',
  title: 'Write overwrites concurrent siblings',
  cause:
    'In vv mode, which is the default, a write replaces every stored version of the key, or reads return only the newest one.',
  fix: 'Add the new version to the stored ones, and remove only the versions it dominates.',
  *evidence(run, finding) {
    const failing = findFailingTransition(run, finding)
    if (!failing?.isClientWrite || failing.expected.length < 2) return
    const conflicts = findConflicts(run).filter(({ isClientWrite }) => isClientWrite)
    // A single overwrite could have another cause.
    if (
      conflicts.length < 2 ||
      !conflicts.every(({ after, incoming }) => after.length === 1 && after[0] === incoming[0])
    )
      return
    const { trigger, node, before, after } = failing
    yield cite(
      [trigger],
      `${node} replaced ${formatVersions(before)} with ${formatVersions(after)}. Every concurrent write in the run left only the new version.`,
    )
  },
  isRefutedBy: (run) =>
    getReads(run).some(({ versions = [] }) => versions.length > 1 && run.trace.plan.nodes.length === 1),
}
