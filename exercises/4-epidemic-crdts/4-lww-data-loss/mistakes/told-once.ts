import {
  dominates,
  findVersionedWrites,
  formatTime,
  getConflictMode,
  type Mistake,
  type Run,
  type VersionedWrite,
} from '#checks'
import { containsValue, type SentMessage } from '#trace'
import { type Settled, settledReadings } from '../checks/settled-reads.ts'
import { writeOf } from '../checks/version-reads.ts'
import { versionText } from '../checks/version-words.ts'

export const toldOnce: Mistake = {
  slug: 'told-once',
  title: 'A version is sent once, and was lost',
  cause:
    'A node tells the others of a write when it comes. Whoever was cut off at that moment never hears of it.',
  fix: 'Exchange what you hold again and again, or send it until it is confirmed.',
  /** No node sent another one version twice, and one was lost on its only way to a node. */
  evidence(run) {
    const settled = settledReadings(run, patienceMs)
    const lost = settled.flatMap((one) => missingIn(run, one, settled))
    const [first] = lost
    if (first === undefined || repeatsItself(run)) return undefined
    const { written, reading, last } = first
    const [drop] = last.drops
    const how = drop?.reason === 'cut' ? `the partition "${drop.by}" dropped it` : 'the network lost it'
    const { src, dest, at } = last.event
    return `${src} sent ${dest} the version ${versionText(written)} at ${formatTime(at)}; ${how}. Nobody sent it to ${dest} again: at ${formatTime(reading.arrival.at)} it was still missing there. No other version was sent to the same node twice.`
  },
}

/** Whoever means to send it again has done so by then. */
const patienceMs = 5000

/** What a node lacks, though another one shows it, and none of the messages that carried it there arrived. */
function missingIn(run: Run, { reading, expected, since }: Settled, settled: Settled[]) {
  const { node, shown = [], arrival } = reading
  return expected.flatMap((written) => {
    const lacks = getConflictMode(run) === 'lww' || !shown.some(({ vc }) => dominates(vc, written.vc))
    const isHeld = settled.some(
      ({ reading: other }) =>
        other.key === written.key && (other.shown ?? []).some((one) => writeOf(one, [written])),
    )
    if (!lacks || !isHeld || written.operation.node === node) return []
    const carriers = carriersOf(run, written).filter(
      ({ event }) => event.dest === node && event.at < arrival.at,
    )
    const last = carriers.at(-1)
    const isLost = carriers.every(({ deliveries, drops }) => deliveries.length === 0 && drops.length > 0)
    return last === undefined || !isLost || last.event.at > since ? [] : [{ written, reading, last }]
  })
}

function repeatsItself(run: Run): boolean {
  return findVersionedWrites(run).some((written) => {
    const ways = carriersOf(run, written).map(({ event: { src, dest } }) => `${src} ${dest}`)
    return new Set(ways).size < ways.length
  })
}

/** Texts alone can be told from the counts and clocks beside them. */
function carriersOf({ index }: Run, { value }: VersionedWrite): SentMessage[] {
  if (typeof value !== 'string') return []
  return index.serverMessages.filter(({ event }) => containsValue(event.body, value))
}
