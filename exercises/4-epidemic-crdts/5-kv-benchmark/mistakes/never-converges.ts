import { describeWrite, findSearchToken, formatKeyValue, formatTime, type Mistake, runEndTime } from '#checks'
import { findDivergence } from '../checks/convergence.ts'
import { findWrite, wasDelivered } from '../checks/writes.ts'

export const neverConverges: Mistake = {
  slug: 'never-converges',
  title: 'No anti-entropy',
  cause:
    'The node stops sending a write before every replica has it. Nothing repairs the gaps left by message loss or a partition.',
  fix: 'Have each node periodically exchange its state with a peer, even when nothing has changed.',
  evidence(run) {
    const { end, events } = run.trace
    if (end.kind !== 'finished') return undefined
    // Without any dropped messages, a missing write must have another cause.
    if (!events.some(({ kind }) => kind === 'drop')) return undefined
    const endAt = runEndTime(run)
    const lastChange = events.findLast(({ kind }) => kind === 'learn' || kind === 'forget')
    const divergence = findDivergence(run, endAt)
    if (divergence === undefined || lastChange === undefined || lastChange.at > endAt - minIdleMs)
      return undefined
    const { newest, upToDateNodes, staleNode, staleEntry } = divergence
    const write = findWrite(run, newest)
    if (write === undefined || findSearchToken(write.value) !== write.value) return undefined
    // If a node received the write and rejected it, the bug is in conflict resolution.
    const staleNodes = [...run.index.liveNodes].filter((node) => !upToDateNodes.includes(node))
    if (staleNodes.some((node) => wasDelivered(run, write, node))) return undefined
    return `At ${formatTime(write.received.at)}, ${describeWrite(write).text} It never reached ${staleNode}, which had ${formatKeyValue(staleEntry)} when the run ended at ${formatTime(endAt)}. No replica changed after ${formatTime(lastChange.at)}.`
  },
}

/** A cluster that is merely slow would still have changed this close to the end of the run. */
const minIdleMs = 4500
