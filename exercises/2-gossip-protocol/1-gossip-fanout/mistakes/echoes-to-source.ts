import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { sizeOf, wavesOf } from '../checks/waves.ts'

export const echoesToSource: Mistake = {
  slug: 'echoes-to-source',
  title: 'Values are sent back to where they came from',
  cause:
    'The node draws from all its peers, also from the one that has just told it. That one knows, so the forward is wasted.',
  fix: "Leave the sender out before you draw: it is src of the handler's second parameter. Leaving it out afterwards makes the wave too small.",
  /**
   * The draw takes in the node that the value had come from: it was told in the wave itself, and not by something that
   * went out on another occasion, and in half as many waves, at least, as dice would have it.
   */
  evidence(run) {
    const peers = run.trace.plan.nodes.length - 1
    const heard = wavesOf(run).waves.filter(({ from }) => from !== undefined)
    const echoes = heard.flatMap(({ node, value, from, heard: { at: heardAt }, sends }) => {
      const back = sends.find(({ event }) => event.dest === from && event.cause === sends[0]?.event.cause)
      return back === undefined ? [] : [{ node, value, from, heardAt, at: back.event.at }]
    })
    const [first] = echoes
    const expected = heard.reduce((sum, wave) => sum + sizeOf(run, wave) / peers, 0)
    if (first === undefined || echoes.length < expected / 2) return undefined
    const { node, value, from, heardAt, at } = first
    return `${node} heard ${formatValue(value)} from ${from} at ${formatTime(heardAt)} and sent it to ${from} at ${formatTime(at)}. In this run ${echoes.length} of ${pluralize(heard.length, 'wave')} that began with gossip went back so.`
  },
}
