import { getConflictMode, type Mistake } from '#checks'
import { readingsOf, readingText } from '../checks/version-reads.ts'

export const modeIgnored: Mistake = {
  slug: 'mode-ignored',
  title: 'The mode is ignored',
  cause: 'set_mode is answered, but the node keeps siblings in lww mode all the same.',
  fix: 'Keep the mode in a variable, and with each version node.now() and node.id of the node that took it. In lww mode a write replaces what the node holds, and of two nodes’ versions the one with the later time stays; of equal times, the one that the larger node took.',
  /** In lww mode reads show several values, one beside the other. */
  evidence(run) {
    if (getConflictMode(run) === 'vv') return undefined
    const reading = readingsOf(run).find(({ shown = [] }) => shown.length > 1)
    return reading && `All nodes had been told the mode "lww". ${readingText(reading)}.`
  },
}
