import type { Run } from '../../../../lib/check/run.ts'
import { show, time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { type Write, writesOf } from '../../../../lib/trace/writes.ts'
import { requests } from '../bounds.ts'
import { Holdings, showHeld } from '../checks/holdings.ts'
import { arrivalOf } from '../checks/write-arrival.ts'

export const tieKeepsOwn: Mistake = {
  slug: 'tie-keeps-own',
  title: 'Of two writes in one millisecond each node keeps its own',
  cause:
    'Only a later time wins, so of two equal ones each node keeps the one that it had first, for ever. Equal times are common: a millisecond is long.',
  fix: 'Compare something that no two writes share when the times are equal: the node id, and of one node’s writes their number.',
  byExactTime: true,
  instead: ['never-converges'],
  /**
   * Two writes of a key in the same millisecond: to the end each node holds its own, though it was sent the other. Where
   * nodes differ in other keys too, ties are not what is wrong.
   */
  evidence(run) {
    const holdings = new Holdings(run)
    const writes = writesOf(run.facts, requests)
    if (holdings.keys.some((key) => differs(run, holdings, key) && !hasTie(writes, key))) return undefined
    for (const one of writes) {
      for (const other of writes) {
        if (one.key !== other.key || one.node >= other.node) continue
        if (!isTie(one, other)) continue
        if (holdings.last(one.node, one.key) !== one.text) continue
        if (holdings.last(other.node, other.key) !== other.text) continue
        const [here, there] = [arrivalOf(run, other, one.node), arrivalOf(run, one, other.node)]
        if (here === undefined || there === undefined) continue
        return `At ${time(one.taken.at)} clients wrote ${showHeld(one.text)} at ${one.node} and ${showHeld(other.text)} at ${other.node}. ${one.node} was sent ${show(other.value)} by ${time(here)} and ${other.node} ${show(one.value)} by ${time(there)}. To the end each of the two holds its own.`
      }
    }
    return undefined
  },
}

function isTie(one: Write, other: Write): boolean {
  return Math.floor(one.taken.at) === Math.floor(other.taken.at)
}

function hasTie(writes: readonly Write[], key: string): boolean {
  const ofKey = writes.filter((write) => write.key === key)
  return ofKey.some((one, index) => ofKey.slice(index + 1).some((other) => isTie(one, other)))
}

function differs({ facts }: Run, holdings: Holdings, key: string): boolean {
  return new Set([...facts.live].map((node) => holdings.last(node, key))).size > 1
}
