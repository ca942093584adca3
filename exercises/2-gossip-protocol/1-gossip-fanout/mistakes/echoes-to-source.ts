import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findWaves, getExpectedSize } from '../checks/waves.ts'

export const echoesToSource: Mistake = {
  slug: 'echoes-to-source',
  title: 'Values are echoed to the sender',
  cause:
    'The node samples from all its peers, including the sender. The sender already has the value, so that forward is wasted.',
  fix: "Exclude the sender (src in the handler's second parameter) before sampling. Removing it afterward leaves too few peers.",
  /** The initial forwards include the source at least half as often as sampling from all peers predicts. */
  evidence(run) {
    const peers = run.trace.plan.nodes.length - 1
    const relayed = findWaves(run).waves.filter(({ from }) => from !== undefined)
    const echoes = relayed.flatMap(({ node, value, from, receipt: { at: receivedAt }, sends }) => {
      const echo = sends.find(({ event }) => event.dest === from && event.cause === sends[0]?.event.cause)
      return echo === undefined ? [] : [{ node, value, from, receivedAt, at: echo.event.at }]
    })
    const [first] = echoes
    const expected = relayed.reduce((sum, wave) => sum + getExpectedSize(run, wave) / peers, 0)
    if (first === undefined || echoes.length < expected / 2) return undefined
    const { node, value, from, receivedAt, at } = first
    return `${node} received ${formatValue(value)} from ${from} at ${formatTime(receivedAt)} and sent it back at ${formatTime(at)}. This happened in ${echoes.length} of ${pluralize(relayed.length, 'wave')} triggered by gossip.`
  },
}
