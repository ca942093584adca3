import { formatList, formatNumber, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import type { SentMessage } from '#trace'
import { sizeOf, type Wave, wavesOf } from '../checks/waves.ts'

export const strikesOutSource: Mistake = {
  slug: 'strikes-out-source',
  title: 'The source is struck out after the draw',
  cause:
    'The node draws from all its peers, also from the one that has just told it, and leaves that one out when it sends. The wave is then one too small.',
  fix: "Leave the sender out before you draw: take src of the handler's second parameter out of the list that you draw from.",
  /**
   * The node that the value came from was drawn and then left out: as many waves from others as dice would draw it for
   * are one too small, and all others are whole, those from clients among them.
   */
  evidence(run) {
    const peers = run.trace.plan.nodes.length - 1
    const waves = wavesOf(run).waves
    const heard = waves.filter(({ from }) => from !== undefined)
    const small = new Set(
      heard.filter((wave) => toldIn(wave) === sizeOf(run, wave) - 1 && !wave.sends.some(isTo(wave.from))),
    )
    const isRest = (wave: Wave) => toldIn(wave) === sizeOf(run, wave) && !wave.sends.some(isTo(wave.from))
    // With a fanout of all peers, what is left when the source is struck out is all that there is.
    const expected = heard.reduce((sum, { fanout }) => sum + (fanout < peers ? fanout / peers : 0), 0)
    const [first] = small
    if (first === undefined || small.size < leastWaves) return undefined
    if (!waves.every((wave) => small.has(wave) || isRest(wave))) return undefined
    if (Math.abs(small.size - expected) > expected / 3) return undefined
    const { node, value, from, heard: told, sends, fanout } = first
    const dests = sends.length === 0 ? 'nobody' : `${formatList(sends.map(({ event }) => event.dest))} alone`
    return `${node} heard ${formatValue(value)} from ${from} at ${formatTime(told.at)} and, with a fanout of ${fanout}, told ${dests}. In this run ${formatNumber(small.size)} of ${pluralize(heard.length, 'wave')} that began with gossip went to one peer too few; of so many, dice that may draw the source draw it for about ${formatNumber(Math.round(expected))}. Waves that began with a client were whole.`
  },
}

/** So many waves must there have been from others, and as many that were too small; fewer may be chance. */
const leastWaves = 20

function toldIn({ sends }: Wave): number {
  return new Set(sends.map(({ event }) => event.dest)).size
}

function isTo(node: string | undefined): (sent: SentMessage) => boolean {
  return ({ event }) => event.dest === node
}
