import { cite, format, groupBy, type Mistake, pairwise, type Run } from '#checks'
import { type Value, valueKey } from '#trace'
import { getBatches, getBufferEntries, getLimitsAt, slackMs } from './checks.ts'

/** The tolerance for comparing times, because simulated times are rounded to the microsecond. */
const toleranceMs = 0.002

export const mistakes: Mistake[] = [
  {
    slug: 'drains-buffer-in-loop',
    title: 'Only the first neighbor gets the batch',
    cause:
      'The loop over the neighbors may use up the batch or mark its values as sent, so only the first neighbor gets them.',
    fix: 'Check that the buffer is drained once, before the loop over the neighbors, and not inside it.',
    /**
     * No node sent a value to more than one neighbor. That can be correct in a tree, so this also requires an empty
     * batch, in the same flush, to a neighbor that never got the value.
     */
    *evidence(run) {
      const copies = getBatches(run).flatMap(({ sent, values }) =>
        values.map((value) => ({ ...sent.event, value })),
      )
      for (const group of groupBy(copies, ({ src, value }) => `${src} ${valueKey(value)}`).values())
        if (group.some(({ dest }) => dest !== group[0].dest)) return
      const emptyBatches = getBatches(run).flatMap(({ sent, values }) =>
        values.length === 0 ? sent.event : [],
      )
      for (const { node, value, flush, isFromClient } of getBufferEntries(run)) {
        if (!isFromClient || flush === undefined) continue
        const { id, at, cause, dest } = flush.event
        const empty = emptyBatches.find(
          (next) => next.cause === cause && next.id > id && lacks(run, next.dest, value),
        )
        if (empty === undefined) continue
        const text =
          `At ${format.time(at)}, ${node} sent ${format.value(value)} to ${dest} ` +
          `and then an empty batch to ${empty.dest}, which never got the value.`
        yield cite([flush, empty], text)
      }
    },
  },
  {
    slug: 'stale-timer-handle',
    title: 'The timer stops flushing the buffer',
    cause:
      'A timer flushes the first values, but later values stay in the buffer. ' +
      'Usually a variable still holds the old timer, so the node assumes that a timer is running.',
    fix:
      'Check that a value that enters an empty buffer starts a new timer. ' +
      'If a variable holds the timer, clear it on every flush, including when the buffer is full.',
    *evidence(run) {
      const stuck = findOverdueValues(run).filter(({ lastTimerFlush }) => lastTimerFlush)
      if (stuck.every(({ flush }) => flush)) return
      for (const { node, value, learned, flush, lastTimerFlush } of stuck) {
        const outcome = flush ? `waited until ${format.time(flush.event.at)}` : 'was still waiting'
        const flushedAt = format.time(lastTimerFlush?.at ?? 0)
        const endedAt = format.time(run.endsAt)
        const text =
          `${node}'s timer flushed at ${flushedAt} and not again before the run ended at ${endedAt}. ` +
          `${format.value(value)} arrived at ${format.time(learned.at)} and ${outcome}.`
        yield cite([learned, flush], text)
      }
    },
    /** If a timer flushed after an overdue value arrived, the node was still starting timers. */
    isRefutedBy: (run) =>
      findOverdueValues(run).some(
        ({ learned, lastTimerFlush }) => lastTimerFlush && lastTimerFlush.id > learned.id,
      ),
  },
  {
    slug: 'batch-skips-sender',
    title: "One value's sender misses the whole batch",
    cause:
      'The node withholds a whole batch from a neighbor that supplied one of its values. That neighbor never gets the rest of the batch.',
    fix: 'Record who sent each buffered value. Send each neighbor all the values except those that came from it. Skip empty batches.',
    /** Flushes skipped only neighbors that had supplied one of the values, even when they lacked the others. */
    *evidence(run) {
      const skips = []
      for (const [node, batches] of groupBy(getBatches(run), ({ sent }) => sent.event.src)) {
        const peers = [...new Set(batches.map(({ sent }) => sent.event.dest))]
        for (const flush of groupBy(batches, ({ sent, values }) => `${sent.event.at} ${values}`).values()) {
          const [{ sent, values }] = flush
          for (const peer of peers.filter((peer) => flush.every(({ sent }) => sent.event.dest !== peer))) {
            const supplied = values.find((value) => findSender(run, node, value) === peer)
            if (supplied === undefined) return
            const missed = values.filter((value) => lacks(run, peer, value))
            if (missed.length > 0) skips.push({ node, peer, sent, supplied, missed })
          }
        }
      }
      // Require three skips, because one or two could have another cause.
      if (skips.length < 3) return
      for (const { node, peer, sent, supplied, missed } of skips) {
        for (const value of missed) {
          const time = format.time(sent.event.at)
          const missedValue = format.value(value)
          const suppliedValue = format.value(supplied)
          const text =
            `At ${time}, ${node} flushed ${missedValue} and ${suppliedValue} but skipped ${peer}, ` +
            `the sender of ${suppliedValue}. ` +
            `${peer} never got ${missedValue}.`
          yield cite([sent], text)
        }
      }
    },
  },
  {
    slug: 'size-only-flush',
    title: 'No timer flushes the buffer',
    cause: 'The flush timer may be missing, be far too slow, or send nothing.',
    fix: 'Check that a value that enters an empty buffer starts a timer, and that the timer flushes after max_delay_ms.',
    *evidence(run) {
      const flushesWhenFull = getBatches(run).some(
        ({ sent: { event }, values }) => values.length === getLimitsAt(run, event.src, event).maxBatch,
      )
      if (!flushesWhenFull) return
      const overdue = findOverdueValues(run).filter(
        ({ node, value, flush }) => flush || run.messages({ from: node, carrying: value }).length === 0,
      )
      // A timer that is only postponed flushes in the end.
      if (overdue.every(({ flush }) => flush)) return
      for (const { node, value, learned, flush } of overdue) {
        const outcome = flush
          ? `sent it only at ${format.time(flush.event.at)}`
          : `hadn't sent it by ${format.time(run.trace.end.at)}`
        const text =
          `${node} stored ${format.value(value)} at ${format.time(learned.at)} and ${outcome}. ` +
          'Nodes sent full batches, but none from a timer.'
        yield cite([learned, flush], text)
      }
    },
    isRefutedBy: (run) => findTimerFlushes(run).length > 0,
  },
  {
    slug: 'timer-reset-starvation',
    title: 'Every value postpones the flush',
    cause:
      'Each new value may restart the timer, or move its deadline. ' +
      'Under steady traffic, the oldest value then waits far longer than max_delay_ms.',
    fix: "Check that a new value doesn't restart a running timer or move its deadline. The delay applies to the oldest buffered value.",
    needsExactTiming: true,
    /**
     * Every late flush from a timer came exactly `max_delay_ms` after the latest arrival. One value must have waited
     * through several arrivals, to rule out a timer that is just too long or that started late.
     */
    *evidence(run) {
      const entries = getBufferEntries(run)
      const observations = []
      for (const { node, value, learned, flush, maxDelayMs } of entries) {
        if (!flush || run.triggerOf(flush).kind !== 'timer') continue
        const from = learned.at
        const to = flush.event.at
        if (to <= from + maxDelayMs + slackMs) continue
        const arrivalTimes = new Set(
          entries.flatMap((other) => (other.node === node ? other.learned.at : [])),
        )
        const resets = [...arrivalTimes].filter((at) => at > from && at < to)
        const lastReset = resets.at(-1) ?? from
        const couldHaveFired = pairwise([from, ...resets]).some(([a, b]) => b - a > maxDelayMs)
        if (couldHaveFired || Math.abs(to - lastReset - maxDelayMs) >= toleranceMs) return
        const text =
          `${node} buffered ${format.value(value)} from ${format.time(from)} to ${format.time(to)}. ` +
          `New values arrived ${format.times(resets.length)} meanwhile, ` +
          `and it flushed ${maxDelayMs} ms after the last one, which arrived at ${format.time(lastReset)}.`
        if (resets.length > 1) observations.push(cite([learned, flush], text))
      }
      yield* observations
    },
  },
]

const lacks = (run: Run, node: string, value: Value) => run.replicas.nodesMissing(value).includes(node)

function findSender(run: Run, node: string, value: Value): string | undefined {
  const learned = run.replicas.learned(value).get(node)
  return learned && run.triggerOf(learned).from
}

function findTimerFlushes(run: Run) {
  return getBatches(run).flatMap(({ sent }) => (run.triggerOf(sent).kind === 'timer' ? sent.event : []))
}

/** The values that waited more than twice `max_delay_ms`. A relayed value counts only if a neighbor never got it. */
function findOverdueValues(run: Run) {
  const timerFlushes = groupBy(findTimerFlushes(run), ({ src }) => src)
  return getBufferEntries(run).flatMap((entry) => {
    const { node, value, learned, flush, isFromClient, maxDelayMs } = entry
    const isOverdue = (flush?.event ?? run.trace.end).at - learned.at > 2 * maxDelayMs
    const wasNeeded =
      isFromClient || run.plan.topology?.[node]?.some((neighbor) => lacks(run, neighbor, value))
    return isOverdue && wasNeeded ? { ...entry, lastTimerFlush: timerFlushes.get(node)?.at(-1) } : []
  })
}
