import { cite, format, type Mistake } from '#checks'
import { findGossipRounds } from '#gossip'
import { fixedPeers, hasResent, sendsToSelf, sequentialRpcs } from '#mistakes'

const missedDeadline = ['not-converged-after-write', 'not-converged-after-restart']

/** A node that sends during this last part of a run is still trying, long after the last write. */
const tailMs = 2000

export const mistakes: Mistake[] = [
  sendsToSelf,
  sequentialRpcs,
  { ...fixedPeers, reasons: missedDeadline },
  {
    slug: 'gossips-once',
    title: 'Each value is gossiped only once',
    cause:
      "The node forwards each value once and doesn't resend it in time. " +
      'A lost message or an unlucky choice of peers then leaves another node without the value.',
    fix: 'Check that a timer sends the known values to newly selected neighbors every 200 ms, even if nothing is new.',
    reasons: missedDeadline,
    *evidence(run, finding) {
      const value = finding?.value
      if (value === undefined || hasResent(run)) return
      // Continuing messages of other types, such as digests, suggest a repair mechanism with a different bug.
      const types = new Set(run.forwards({ carrying: value }).map(({ event }) => event.body.type))
      if (run.forwards().some(({ event }) => event.at > run.endsAt - tailMs && !types.has(event.body.type)))
        return
      const missing = run.replicas.nodesMissing(value)
      for (const { node, at, peers, sends } of missing.length > 0 ? findGossipRounds(run) : []) {
        // A node that no longer has the value can't resend it.
        if (missing.includes(node) || !run.replicas.valuesIn(sends[0].event.body).has(value)) continue
        const text =
          `${node} sent ${format.value(value)} to ${format.list(peers)} at ${format.time(at)}, ` +
          `and no node resent a value before the run ended at ${format.time(run.endsAt)}. ` +
          `${format.list(missing)} still didn't have it.`
        yield cite([sends[0]], text)
      }
    },
    isRefutedBy: hasResent,
  },
  {
    slug: 'newest-only',
    title: 'Gossip leaves out an older value',
    cause:
      'The node keeps sending its newest value, but not an older one that a peer lacks. ' +
      'Perhaps each round carries only the latest few values, or a filter drops this one.',
    fix: 'Check that each round carries all known values, or all values that the neighbor may lack.',
    reasons: missedDeadline,
    /** Until the end, a node kept sending its newest value, even to a peer that lacked an older one. */
    *evidence(run, finding) {
      const value = finding?.value
      if (value === undefined) return
      const missing = run.replicas.nodesMissing(value)
      for (const [node, learned] of run.replicas.learned(value)) {
        const newest = run.replicas.valuesAt(node).at(-1)
        const tail = run.forwards({ from: node }).filter(({ event }) => event.at > run.endsAt - tailMs)
        const last = tail.findLast(({ event }) => missing.includes(event.dest))?.event
        const payloads = tail.map(({ event }) => run.replicas.valuesIn(event.body))
        if (newest === undefined || !last || missing.includes(node)) continue
        if (!payloads.every((values) => values.has(newest) && !values.has(value))) continue
        const howOften = format.times(tail.length)
        const text =
          `In the last ${format.time(tailMs)} of the run, ${node} sent its newest value, ${format.value(newest)}, ${howOften}. ` +
          `It always left out ${format.value(value)}, even when it sent to ${last.dest}, which lacked it.`
        yield cite([learned, last], text)
      }
    },
  },
]
