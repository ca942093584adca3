import { cite, format, groupBy, type Mistake, type Run, sum } from '#checks'
import { missingReply } from '#mistakes'
import { getDelta, sumDeltas } from '#stores'
import { findAddsUntil, getChanges } from './checks.ts'

/** The changes that a message from a peer caused. */
const findMerges = (run: Run) =>
  getChanges(run).flatMap(({ trigger, ...change }) =>
    trigger.kind === 'node' ? { ...change, ...trigger } : [],
  )

/** A merge that picks one total only copies values. With decrements, it may pick from two counters, and make a new one. */
function combinesTotals(run: Run): boolean {
  if (run.requests('add').some((add) => getDelta(add) < 0)) return false
  const byValue = groupBy(getChanges(run), ({ after }) => after)
  return [...byValue.values()].some(([first]) => first.trigger.kind === 'node')
}

export const mistakes: Mistake[] = [
  missingReply,
  {
    slug: 'double-counting',
    title: 'The value is outside the range that the adds allow',
    cause: "The program may add a peer's total or delta to its own, even if it has already counted it.",
    fix:
      "Check that receiving the same message twice doesn't change the value, " +
      "and that a node's own entry never includes its peers' adds.",
    reasons: ['impossible-value', 'wrong-total'],
    *evidence(run) {
      for (const { node, at, after, from, message, event } of findMerges(run)) {
        // Comparing magnitudes rules out a wrong sign as the explanation.
        const limit = sum(findAddsUntil(run, at).map((add) => Math.abs(getDelta(add))))
        const text =
          `At ${format.time(at)}, a message from ${from} changed ${node}'s value to ${after}. ` +
          `Even without their signs, the deltas so far sum to only ${limit}.`
        if (Math.abs(after) > limit) yield cite([message, event], text)
      }
    },
  },
  {
    slug: 'merge-picks-one-total',
    title: "A node's value becomes its peer's",
    cause:
      "A node's value became the sender's, so the merge may keep only one count, or let an old count overwrite a newer one.",
    fix:
      'Check that each node adds only to its own entry, that a merge keeps the larger count for each entry, ' +
      'and that a read returns the sum.',
    reasons: ['wrong-total', 'value-went-down'],
    *evidence(run) {
      for (const { node, at, before, after, from, message, event } of findMerges(run)) {
        const sumAt = (id: string) => sumDeltas(findAddsUntil(run, at).filter((add) => add.node === id))
        const combined = before + after
        const text =
          `Clients added ${before} at ${node} and ${after} at ${from}. ` +
          `At ${format.time(at)}, a message from ${from} changed ${node}'s value to ${after} ` +
          `instead of ${combined}.`
        if (before > 0 && after > 0 && before === sumAt(node) && after === sumAt(from))
          yield cite([message, event], text)
      }
    },
    isRefutedBy: combinesTotals,
  },
  {
    slug: 'merge-drops-decrements',
    title: "Decrements don't spread",
    cause:
      'The merge may take the maximum of a number that can go down, or the decrements may never be sent or merged.',
    fix: "A maximum discards a number that went down. Check that decrements have a counter that only grows, and that it's sent and merged.",
    reasons: ['wrong-total'],
    *evidence(run) {
      if (findMerges(run).length === 0) return
      for (const { node, at, before, after, event } of getChanges(run)) {
        const text =
          `At ${format.time(at)}, ${node}'s value fell from ${before} to ${after}. ` +
          'Messages between nodes raised values in this run, but never lowered one.'
        if (after < before) yield cite([event], text)
      }
    },
    isRefutedBy: (run) => findMerges(run).some(({ before, after }) => after < before),
  },
]
