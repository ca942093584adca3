// What the store must contain, and when. The scenarios and the checks share these rules.
import { groupBy, memoizePerRun, type Run } from '#checks'
import { compareEntries } from '#stores'
import { type Fault, findStoreWrites, type PlanDraft, type StoreWrite } from '#trace'

/** What is left of Ethernet's 1,500 bytes after IP, UDP and a tunnel's headers. memberlist uses the same limit. */
export const maxPacketBytes = 1400

/** Enough for 1,000 keys at one packet every 200 ms, even if half of the rounds bring nothing new. */
export const convergeWithinMs = 30_000

/** From `deadline` until the next write or fault, the replicas must agree. `cause` was the last thing to disturb them. */
export type QuietInterval = { deadline: number; until: number; cause: 'write' | Fault['kind'] }

export function listQuietIntervals(
  { operations, faults }: Pick<PlanDraft, 'operations' | 'faults'>,
  withinMs = convergeWithinMs,
): QuietInterval[] {
  const disturbances = [
    ...operations.flatMap(({ at, body }) =>
      body.type === 'write' ? { from: at, to: at, cause: 'write' as const } : [],
    ),
    ...faults.map((fault) => ({
      from: 'at' in fault ? fault.at : fault.from,
      to: fault.kind === 'crash' ? (fault.restartAt ?? Infinity) : 'to' in fault ? fault.to : 0,
      cause: fault.kind,
    })),
  ].sort((a, b) => a.from - b.from)
  const intervals: QuietInterval[] = []
  let [last] = disturbances
  for (const [index, disturbance] of disturbances.entries()) {
    if (last === undefined || disturbance.to >= last.to) last = disturbance
    const deadline = last.to + withinMs
    const until = disturbances[index + 1]?.from ?? Infinity
    if (deadline < until) intervals.push({ deadline, until, cause: last.cause })
  }
  return intervals
}

export type TimedWrite = StoreWrite & { ts: number }

/** The acknowledged writes, in order of arrival. */
export const getWrites = memoizePerRun((run: Run) =>
  findStoreWrites(run.index, 'write').flatMap((write): TimedWrite[] =>
    write.acknowledged ? [{ ...write, ts: Number(write.operation.reply?.body.ts) }] : [],
  ),
)

/** The winning write of each key at a time, in order of arrival. Of a node's tied writes, the later one wins. */
export function listWinners(run: Run, at: number): TimedWrite[] {
  const writes = getWrites(run).filter(({ received }) => received.at <= at)
  return [...groupBy(writes, ({ key }) => key).values()]
    .map((rivals) => rivals.reduce((best, write) => (compareEntries(write, best) >= 0 ? write : best)))
    .sort((a, b) => a.received.id - b.received.id)
}

/** The last restart of the write's node before it accepted the write. */
export function findRestartBefore(run: Run, { node, received }: StoreWrite) {
  return run
    .events('start')
    .findLast((start) => start.isRestart && start.node === node && start.id < received.id)
}
