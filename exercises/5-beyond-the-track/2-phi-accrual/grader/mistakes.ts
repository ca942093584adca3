import { cite, type Mistake, type Run } from '#checks'
import { compareEntries, isAccurate, referenceRules, replay, replayReference } from './checks.ts'

export const mistakes: Mistake[] = [
  {
    slug: 'natural-logarithm',
    title: 'φ is 2.3 times too large',
    cause:
      'The elapsed time divided by the mean gap (t / m) gives −ln P, ' +
      'where P is the probability of a gap at least that long. ' +
      'But φ is defined as −log₁₀ P.',
    fix: 'Divide the result by ln 10, which is about 2.303.',
    ...matchRuleChange('t / m is not divided by ln 10', { divisor: 1 }),
  },
  {
    slug: 'counts-stale-heartbeats',
    title: 'Stale entries count as heartbeats',
    cause:
      'The node counts repeated copies of an entry as new heartbeats. ' +
      "While peers keep relaying a crashed node's last entry, that node's φ stays low.",
    fix: 'Check that a heartbeat is recorded only if the incoming entry is strictly newer than the stored one.',
    ...matchRuleChange(
      'a repeated entry counts as a heartbeat',
      { isNewer: (entry, stored) => compareEntries(entry, stored) >= 0 },
      { isNewer: (entry, stored) => entry[0] >= stored[0] },
      { isNewer: () => true },
    ),
  },
  {
    slug: 'ignores-generation',
    title: 'Generations are ignored',
    cause:
      'The node compares versions but ignores generations. ' +
      "A peer's version resets when it restarts, so its new heartbeats look stale and it appears to be dead.",
    fix: 'Check that the entry with the higher generation counts as newer, regardless of version.',
    ...matchRuleChange(
      'only versions are compared',
      { isNewer: (entry, stored) => entry[1] > stored[1], resetsGaps: false },
      { isNewer: (entry, stored) => entry[1] > stored[1] },
    ),
  },
  {
    slug: 'outage-counted-as-gap',
    title: 'The outage counts as a gap',
    cause:
      "The node records a peer's outage as one huge gap between heartbeats. " +
      'That gap inflates the mean, so φ rises too slowly the next time the peer crashes.',
    fix: "Check that a higher generation clears the peer's gap history, and that its arrival doesn't add a gap.",
    ...matchRuleChange('gaps are kept across a restart', { resetsGaps: false }),
  },
  {
    slug: 'wall-clock-gaps',
    title: 'Silence is measured by the wall clock',
    cause:
      'The node times heartbeats with the wall clock. When that clock jumps forward, every peer appears to have gone silent.',
    fix: 'Measure elapsed time with a monotonic clock. Reserve the wall clock for the generation number.',
    ...matchRuleChange('a clock jump counts as elapsed time', { usesWallClock: true }),
  },
]

/** Detects a mistake if, in every run, one of these changes to the model reproduces every reported φ. */
function matchRuleChange(description: string, ...changes: Partial<typeof referenceRules>[]) {
  const isExplained = (run: Run) =>
    changes.some((change) =>
      replay(run, { ...referenceRules, ...change }).readings.every((phi) => isAccurate(phi)),
    )
  return {
    reasons: ['wrong-phi'],
    isRefutedBy: (run: Run) => run.plan.scenario !== 'normal-model' && !isExplained(run),
    *evidence(run: Run) {
      const wrong = replayReference(run).readings.find((reading) => !isAccurate(reading))
      const text = `Every φ in the run matches a detector where ${description}.`
      if (wrong && isExplained(run)) yield cite([wrong.peerState?.delivery, wrong.reply], text)
    },
  }
}
