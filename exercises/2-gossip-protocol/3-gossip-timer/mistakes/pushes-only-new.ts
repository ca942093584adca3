import {
  cite,
  type Evidence,
  findNodesMissingValue,
  findTimerRounds,
  formatList,
  formatTime,
  formatValue,
  getReplicaHistory,
  type Mistake,
  pluralize,
} from '#checks'

export const pushesOnlyNew: Mistake = {
  slug: 'pushes-only-new',
  title: 'Rounds push only new values',
  cause:
    'The node pushes each value in a single round and never resends it. A peer that misses that round or joins later never gets the value.',
  fix: "Push all known values in every round. A value that was sent hasn't necessarily arrived.",
  /** No node pushed a value in two rounds, although rounds continued and a live node still lacks the value. */
  *evidence(run) {
    const history = getReplicaHistory(run)
    const abandoned: Evidence[] = []
    for (const [node, rounds] of findTimerRounds(run)) {
      const roundByKey = new Map<string, number>()
      for (const [index, { sends }] of rounds.entries()) {
        const carried = new Set(sends.flatMap(({ event }) => [...history.keysInMessage(event.body)]))
        for (const key of carried) {
          if (roundByKey.has(key)) return
          roundByKey.set(key, index)
        }
      }
      for (const [key, index] of roundByKey) {
        const laterRounds = rounds.length - 1 - index
        const missingNodes = findNodesMissingValue(run, key)
        if (laterRounds < minLaterRounds || missingNodes.length === 0) continue
        const { at = 0, sends = [] } = rounds[index] ?? {}
        abandoned.push(
          cite(
            sends,
            `${node} pushed ${formatValue(history.values.get(key))} at ${formatTime(at)} but not in the next ${pluralize(laterRounds, 'round')}, and ${formatList(missingNodes)} ended up without it. No node pushed any value in two rounds.`,
          ),
        )
      }
    }
    yield* abandoned
  },
}

const minLaterRounds = 3
