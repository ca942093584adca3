import { cite, formatType, formatValue, type Mistake } from '#checks'
import { findStatusIntervals } from '../checks/drop-count.ts'

export const dropCountResetByHeal: Mistake = {
  slug: 'drop-count-reset-by-heal',
  title: 'The drop counter is reset',
  cause: 'The "heal" or "partition" handler resets messages_dropped.',
  fix: 'Initialize messages_dropped to 0 at startup and never reset it.',
  *evidence(run, finding) {
    if (finding?.reason !== 'drop-count-decreased') return
    for (const { node, before, after, growth, commands } of findStatusIntervals(run)) {
      const command = commands.at(-1)
      if (growth >= 0 || command === undefined) continue
      yield cite(
        [before?.operation, command.operation, after.operation],
        `${node} reported messages_dropped: ${formatValue(before?.dropped)}, received ${formatType(command.kind)}, and then reported ${formatValue(after.dropped)}.`,
      )
    }
  },
  isRefutedBy: (run) =>
    findStatusIntervals(run).some(({ growth, commands }) => growth < 0 && commands.length === 0),
}
