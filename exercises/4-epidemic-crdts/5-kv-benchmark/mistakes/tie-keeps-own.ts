import { formatTime, formatValue, type Mistake, type Run } from '#checks'
import { findStoreWrites, type StoreWrite } from '#trace'
import { requests } from '../bounds.ts'
import { Holdings, showHeld } from '../checks/holdings.ts'
import { arrivalOf } from '../checks/write-arrival.ts'

export const tieKeepsOwn: Mistake = {
  slug: 'tie-keeps-own',
  title: 'Of two writes in one millisecond each node keeps its own',
  cause:
    'Only a later time wins, so of two equal ones each node keeps the one that it had first, for ever. Equal times are common: a millisecond is long.',
  fix: 'Compare something that no two writes share when the times are equal: the node id, and of one node’s writes their number.',
  needsExactTiming: true,
  supersedes: ['never-converges'],
  /**
   * Two writes of a key in the same millisecond: to the end each node holds its own, though it was sent the other. Where
   * nodes differ in other keys too, ties are not what is wrong.
   */
  evidence(run) {
    const holdings = new Holdings(run)
    const writes = findStoreWrites(run.index, requests)
    if (holdings.keys.some((key) => differs(run, holdings, key) && !hasTie(writes, key))) return undefined
    for (const one of writes) {
      for (const other of writes) {
        if (one.key !== other.key || one.node >= other.node) continue
        if (!isTie(one, other)) continue
        if (holdings.last(one.node, one.key) !== one.text) continue
        if (holdings.last(other.node, other.key) !== other.text) continue
        const [here, there] = [arrivalOf(run, other, one.node), arrivalOf(run, one, other.node)]
        if (here === undefined || there === undefined) continue
        return `At ${formatTime(one.received.at)} clients wrote ${showHeld(one.text)} at ${one.node} and ${showHeld(other.text)} at ${other.node}. ${one.node} was sent ${formatValue(other.value)} by ${formatTime(here)} and ${other.node} ${formatValue(one.value)} by ${formatTime(there)}. To the end each of the two holds its own.`
      }
    }
    return undefined
  },
}

function isTie(one: StoreWrite, other: StoreWrite): boolean {
  return Math.floor(one.received.at) === Math.floor(other.received.at)
}

function hasTie(writes: readonly StoreWrite[], key: string): boolean {
  const ofKey = writes.filter((write) => write.key === key)
  return ofKey.some((one, index) => ofKey.slice(index + 1).some((other) => isTie(one, other)))
}

function differs({ index }: Run, holdings: Holdings, key: string): boolean {
  return new Set([...index.liveNodes].map((node) => holdings.last(node, key))).size > 1
}
