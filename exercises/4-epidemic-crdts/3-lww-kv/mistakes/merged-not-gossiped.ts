import { formatList, type Mistake, type Run } from '#checks'
import type { Brought } from '../checks/entries.ts'
import { origin, Showing } from '../checks/shown-entries.ts'
import { winnersIn } from '../checks/winning-entries.ts'

export const mergedNotGossiped: Mistake = {
  slug: 'merged-not-gossiped',
  title: 'What came by kv_merge is not passed on',
  cause: 'Only what is written here is told to the others. What a kv_merge brought stays where it came in.',
  fix: 'Tell peers what you hold, wherever it came from.',
  /** Entries that clients gave by `kv_merge` stayed where they were given, and what clients wrote went everywhere. */
  evidence(run) {
    if (run.trace.end.kind !== 'finished') return undefined
    const showing = new Showing(run)
    const end = { id: run.trace.events.length }
    const winners = winnersIn(run, showing)
    const merged = winners.filter(({ isMerged }) => isMerged)
    const written = winners.filter(({ isMerged }) => !isMerged)
    // What its own node did not keep, it had not to tell.
    const stayed = merged.find(
      ({ winner, missing }) => missing.length > 0 && showing.at(winner.at, winner.key, end) === winner,
    )
    // Whoever forgets after an answer what came while he waited for it loses writes as well, if not in this run.
    if (merged.every(({ winner }) => isAwaiting(run, winner))) return undefined
    if (stayed === undefined || merged.some(({ reached }) => reached.length > 0)) return undefined
    if (written.length === 0 || written.some(({ reached }) => reached.length === 0)) return undefined
    return `${origin(stayed.winner)} ${formatList(stayed.missing)} never came to hold it, though it wins over all others there. Writes went further.`
  },
}

/** Whether a node had asked another one something, and had no answer yet, as an entry came to it. */
function isAwaiting({ index }: Run, { at, arrival }: Brought): boolean {
  return index.serverMessages.some(
    ({ event, reply }) =>
      event.src === at && event.id < arrival.id && reply?.deliveries.some(({ id }) => id > arrival.id),
  )
}
