import { cite, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findWaves, getExpectedSize } from '../checks/waves.ts'

export const echoesToSource: Mistake = {
  slug: 'echoes-to-source',
  title: 'Values are echoed to the sender',
  reasons: ['echo-to-source'],
  cause:
    'The node samples from all its peers, including the sender. The sender already has the value, so that forward is wasted.',
  fix: "Exclude the sender (src in the handler's second parameter) before sampling. Removing it afterward leaves too few peers.",
  /** The initial forwards include the source at least half as often as sampling from all peers predicts. */
  *evidence(run) {
    const peers = run.trace.plan.nodes.length - 1
    const relayed = findWaves(run).waves.filter(({ from }) => from !== undefined)
    const echoes = relayed.flatMap((wave) => {
      const { from, sends } = wave
      const echo = sends.find(({ event }) => event.dest === from && event.cause === sends[0]?.event.cause)
      return echo === undefined ? [] : [{ ...wave, echo }]
    })
    const expected = relayed.reduce((sum, wave) => sum + getExpectedSize(run, wave) / peers, 0)
    if (echoes.length < expected / 2) return
    for (const { node, value, from, receipt, echo } of echoes)
      yield cite(
        [receipt, echo],
        `${node} received ${formatValue(value)} from ${from} at ${formatTime(receipt.at)} and sent it back at ${formatTime(echo.event.at)}. This happened in ${echoes.length} of ${pluralize(relayed.length, 'wave')} triggered by gossip.`,
      )
  },
}
