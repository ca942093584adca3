import { formatTime, formatValue, type Mistake, type Run, runEndTime } from '#checks'
import { findStoreWrites, type StoreWrite } from '#trace'
import { requests } from '../bounds.ts'
import { showHeld } from '../checks/holdings.ts'
import { differenceAt } from '../checks/replicas.ts'
import { arrivalOf, withoutQuotes } from '../checks/write-arrival.ts'

export const neverConverges: Mistake = {
  slug: 'never-converges',
  title: 'What a node missed at first never comes',
  cause:
    'Each write is told once, or for a while, or to some nodes alone. What the network loses, or a partition drops, nobody sends again.',
  fix: 'Let each node exchange what it holds with another one now and then, on a timer, whether or not it has news.',
  /** The run ends with two nodes that differ, nothing has changed for long, and what the one holds never reached the other. */
  evidence(run) {
    const { end, events } = run.trace
    if (end.kind !== 'finished') return undefined
    // A write that goes missing where nothing is lost was skipped, and that has many causes.
    if (!events.some(({ kind }) => kind === 'drop')) return undefined
    const changes = events.filter(({ kind }) => kind === 'learn' || kind === 'forget')
    const difference = differenceAt(run, runEndTime(run))
    const lastAt = changes.at(-1)?.at
    if (difference === undefined || lastAt === undefined || lastAt > runEndTime(run) - stillMs)
      return undefined
    const { one, other } = difference
    const write = findStoreWrites(run.index, requests).find(({ text }) => text === one.text)
    if (write === undefined || !isTelling(write)) return undefined
    // Who was told and does not hold it judges otherwise: then the telling is not what is wrong.
    const others = [...run.index.liveNodes].filter((node) => !one.holders.includes(node))
    if (others.some((node) => arrivalOf(run, write, node) !== undefined)) return undefined
    const holding = other.text === undefined ? 'nothing under this key' : showHeld(other.text)
    return `${write.operation.client} wrote ${showHeld(one.text)} at ${write.node} at ${formatTime(write.received.at)}. At the end, ${formatTime(runEndTime(run))}, ${one.node} holds it and ${other.node} holds ${holding}: no message with ${formatValue(write.value)} in it ever reached ${other.node}${dropped(run, write, other.node)}. Since ${formatTime(lastAt)} no node has come to hold anything new.`
  },
}

/** For so long before the end nothing may have changed: who is only slow would still be changing. */
const stillMs = 4500

function dropped({ index }: Run, write: StoreWrite, node: string): string {
  const lost = index.serverMessages.find(
    ({ event, drops }) =>
      event.dest === node && drops.length > 0 && JSON.stringify(event.body).includes(withoutQuotes(write)),
  )
  const drop = lost?.drops[0]
  if (lost === undefined || drop === undefined) return ''
  const { src, at } = lost.event
  const by = drop.reason === 'cut' ? `the partition "${drop.by}" dropped it` : 'it was lost'
  return ` (${src} sent one at ${formatTime(at)}, and ${by})`
}

/** A value that nothing else in a message looks like. */
function isTelling({ value }: StoreWrite): boolean {
  return typeof value === 'number' ? value >= 1000 : typeof value === 'string' && value.length >= 4
}
